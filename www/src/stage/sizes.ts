// The dimensions of cards and clients, in layout units. At zoom 1, 16 units are one rem.
import type { Size } from "../pieces/marks";

export const CARD_SIZES = ["full", "compact", "mini"] as const;
export type CardSize = (typeof CARD_SIZES)[number];

/** The space reserved for a card. It fits the card in every role, so cards never move. */
export const CARD_SLOTS: Record<CardSize, Size> = {
  full: { width: 244, height: 180 },
  compact: { width: 168, height: 150 },
  mini: { width: 108, height: 84 },
};

export const PAXOS_SLOTS: Record<CardSize, Size> = {
  full: { width: 204, height: 124 },
  compact: { width: 156, height: 100 },
  mini: { width: 108, height: 60 },
};

/** The additional height of a Paxos card that is both a proposer and an acceptor. */
export const PEER_EXTRA: Record<CardSize, number> = { full: 56, compact: 48, mini: 24 };

/** Neighboring cards leave at least this much room for messages, in one of the two directions. */
export const CARD_GAPS: Record<CardSize, Size> = {
  full: { width: 130, height: 70 },
  compact: { width: 100, height: 54 },
  mini: { width: 44, height: 50 },
};

/** How far flags and the crown extend above a card. */
export const OVERHANG = 13;

export const CLIENT_SIZES = ["full", "small", "tiny"] as const;
export type ClientSize = (typeof CLIENT_SIZES)[number];

export const CLIENT_SLOTS: Record<ClientSize, Size & { scale: number }> = {
  full: { width: 148, height: 118, scale: 0.9 },
  small: { width: 100, height: 70, scale: 0.75 },
  tiny: { width: 52, height: 48, scale: 0.72 },
};

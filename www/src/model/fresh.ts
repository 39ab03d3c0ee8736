// The keys of `Picture.fresh`.
import type { Host } from "../core/types";

export const freshRole = (host: Host): string => host;
export const FRESH_CUTS = "cuts";
export const freshLog = (host: Host): string => `${host}:log`;

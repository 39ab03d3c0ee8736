// What the stage shows only for real servers and clients: processes, ports and sessions.
import type { ClientFrame, Hex, ServerFrame } from "../../../engine/types";
import { t } from "../../../i18n/t.svelte";
import { serverHost } from "../../../engine/model/hosts";
import type { Picture } from "../../../engine/model/picture/picture";
import { textLine } from "../../../stage/ensemble/figure-rows";
import type { Note } from "../../../stage/ensemble/notes";
import type { Item, Overlay } from "../../../stage/ensemble/scene-items";
import type { LiveEnsemble } from "../live-ensemble.svelte";
import type { Status } from "../status-types";
import { FOOTER, type Footer, presentFooter, recordedFooter } from "./footer";
import { presentDetail, recordedDetail, type SessionLabels, sessionNotes } from "./session-figure";

/** What the page knows besides the picture. `status` is null unless the picture shows the present. */
type Context = { status: Status | null; ownSession: Hex | null; replaying: boolean };

/** The overlay for a saved recording. */
export const RECORDED_OVERLAY = overlayOf({ status: null, ownSession: null, replaying: true });

/** Returns the overlay for the live page's current state. Reactive. */
export function liveOverlay(live: LiveEnsemble): Overlay {
  const { atPresent, replaying, ownSession } = live;
  // The past does not depend on the status, so a new status must not redraw it.
  return overlayOf({ status: atPresent ? live.status : null, ownSession, replaying });
}

function overlayOf({ status, ownSession, replaying }: Context): Overlay {
  /** Without a recording, nothing is known about the disk of a stopped server. */
  const isUnknown = ({ up }: ServerFrame): boolean => !replaying && !up;

  function footerOf(frame: ServerFrame): Footer {
    const server = status?.servers.find(({ id }) => id === frame.sid);
    return server ? presentFooter(server) : recordedFooter(frame);
  }

  /** Null for a client that is simulated, or has no session yet. */
  function labelsOf(client: ClientFrame | undefined): SessionLabels | null {
    if (!client?.real || !client.session) return null;
    const own = client.session === ownSession;
    return {
      kind: t(own ? "live.client.own" : "live.client.real"),
      session: client.session,
      detail: status ? presentDetail(client, status, own) : recordedDetail(client),
    };
  }

  function footerNote(server: ServerFrame, width: number): Note {
    const { left, right } = footerOf(server);
    const long = left ? [textLine(`${left} · ${right}`, FOOTER)] : [];
    return { topic: "host", forms: [...long, textLine(right, FOOTER, width)] };
  }

  function refineItem(item: Item, picture: Picture): Item {
    const server = picture.servers.find(({ sid }) => serverHost(sid) === item.host);
    const client = picture.clients.find(({ host }) => host === item.host);
    if (server) {
      const { left, right } = footerOf(server);
      if (!isUnknown(server)) return { ...item, nameSuffix: suffix(left, right) };
      const name = t("stage.name.server", { sid: String(server.sid) });
      return { ...item, name: name + suffix("DOWN", left, right) };
    }
    const labels = labelsOf(client);
    return labels
      ? { ...item, nameSuffix: suffix(labels.kind, labels.session, labels.detail) }
      : item;
  }

  return {
    content: (content, server) =>
      isUnknown(server) ? { ...content, hidden: [...content.hidden, "epochs", "logs"] } : content,
    notes(host, notes, { width }, { servers, clients }) {
      const server = servers.find(({ sid }) => serverHost(sid) === host);
      if (server) return [...notes, footerNote(server, width)];
      const labels = labelsOf(clients.find((client) => client.host === host));
      return labels ? sessionNotes(labels, width) : notes;
    },
    refine: (scene, picture) => ({
      ...scene,
      hosts: scene.hosts.map((item) => refineItem(item, picture)),
    }),
  };
}

function suffix(...parts: string[]): string {
  return ["", ...parts.filter(Boolean)].join(t("stage.name.separator"));
}

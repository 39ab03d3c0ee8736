// What the stage shows only for real servers and clients: processes, ports and sessions.
import type { ClientFrame, Hex, ServerFrame } from "../../../engine/types";
import { t } from "../../../i18n/t.svelte";
import { serverHost } from "../../../engine/model/hosts";
import type { Picture } from "../../../engine/model/picture/picture";
import { FOOTER_HEIGHT } from "../../../stage/ensemble/server-figure";
import { moved } from "../../../stage/ensemble/geometry";
import type { Item, Scene } from "../../../stage/ensemble/scene-items";
import type { Overlay } from "../../../stage/ensemble/scene";
import type { LiveEnsemble } from "../live-ensemble.svelte";
import type { Status } from "../status-types";
import { type Footer, presentFooter, recordedFooter } from "./footer";
import { presentDetail, recordedDetail, sessionFigure } from "./session-figure";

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

  function clientItem(item: Item, client: ClientFrame, { layout }: Scene): Item {
    const own = client.session === ownSession;
    const labels = {
      own,
      kind: t(own ? "live.client.own" : "live.client.real"),
      session: client.session ?? "",
      detail: status ? presentDetail(client, status) : recordedDetail(client),
    };
    const { marks, boxes } = sessionFigure(client, labels, layout.clientSize);
    const placed = boxes.map((box) => moved(box, item.origin));
    const nameSuffix = suffix(labels.kind, labels.session, labels.detail);
    return { ...item, marks, boxes: placed, nameSuffix };
  }

  function refineItem(item: Item, scene: Scene, picture: Picture): Item {
    const server = picture.servers.find(({ sid }) => serverHost(sid) === item.host);
    const client = picture.clients.find(({ host }) => host === item.host);
    if (server) {
      const { left, right } = footerOf(server);
      if (!isUnknown(server)) return { ...item, nameSuffix: suffix(left, right) };
      const name = t("stage.name.server", { sid: String(server.sid) });
      return { ...item, name: name + suffix("DOWN", left, right) };
    }
    return client?.real && client.session ? clientItem(item, client, scene) : item;
  }

  return {
    extraHeight: FOOTER_HEIGHT,
    content(content, server) {
      const { left, right } = footerOf(server);
      const hidden = isUnknown(server)
        ? ([...content.hidden, "epochs", "logs"] as const)
        : content.hidden;
      return { ...content, hidden, footer: left ? [`${left} · ${right}`, right] : [right] };
    },
    refine: (scene, picture) => ({
      ...scene,
      hosts: scene.hosts.map((item) => refineItem(item, scene, picture)),
    }),
  };
}

function suffix(...parts: string[]): string {
  return ["", ...parts.filter(Boolean)].join(t("stage.name.separator"));
}

import { t } from "../../i18n/t.svelte";
import type { Picture } from "../../engine/model/picture/picture";
import { type ActionId, type LinkEnds, NO_LINK } from "./available-actions";

/** The name of an action. Two have other names on real servers, where they work differently. */
export const actionLabel = (id: ActionId, { real }: Picture, ends: LinkEnds = NO_LINK): string =>
  t(real && (id === "crash" || id === "expire") ? `action.real.${id}` : `action.${id}`, ends);

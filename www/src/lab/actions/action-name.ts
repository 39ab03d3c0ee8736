import type { Args } from "../../i18n/format";
import { t } from "../../i18n/t.svelte";
import type { Picture } from "../../engine/model/picture/picture";
import type { ActionId } from "./available-actions";

/** The name of an action. Two have other names on real servers, where they work differently. */
export const actionLabel = (id: ActionId, { real }: Picture, args: Args = {}): string =>
  t(real && (id === "crash" || id === "expire") ? `action.real.${id}` : `action.${id}`, args);

// Finds the narration item that is the caption of its step, and that sets the reading time.
export { captionItem } from "../engine/model/record/beats";
export { Importance } from "../engine/types";

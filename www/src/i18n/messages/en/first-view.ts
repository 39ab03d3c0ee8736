// The bundles of the first view, in one file to save round trips. `files.ts` has the same list.
import type { Catalogue } from "../../files";

export default import.meta.glob<Catalogue>("./{narration,protocol,stage,ui}.json", {
  eager: true,
  import: "default",
});

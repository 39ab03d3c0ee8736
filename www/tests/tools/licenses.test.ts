// The build refuses a package whose license it cannot pass on.
import { expect, test } from "vitest";

import { noticeOf } from "../../tools/licenses";

const ALLOWED = ["MIT"];
const PACKAGE = { name: "left-pad", version: "1.0.0" };

test("a notice has the package's own copyright line", () => {
  const notice = noticeOf({ ...PACKAGE, identifier: "MIT", text: "Copyright A" }, ALLOWED);
  expect(notice).toContain("- left-pad v1.0.0\n\nCopyright A");
});

test.each([
  [{ text: "Terms" }, "the license of left-pad is unknown"],
  [{ identifier: "GPL-3.0", text: "Terms" }, "the license of left-pad is GPL-3.0"],
  [{ identifier: "MIT" }, "left-pad has no license file"],
])("%j is refused", (license, message) => {
  expect(() => noticeOf({ ...PACKAGE, ...license }, ALLOWED)).toThrow(message);
});

// The lines by which a user chooses an encoding.
import { expect, test } from "vitest";

import { sampleOf } from "../../src/ui/encoding-sample";

test.each([
  ["学号,姓名\r\n202310010001,王芳\r\n3,李明", "学号,姓名\n202310010001,王芳"],
  ["Id,Name\n1,2023100100012345,202310010001,王芳", "…202310010001,王芳"],
  [`é${"a".repeat(30)}`, `é${"a".repeat(19)}…`],
])("the sample of %j has only whole ids, and marks what it leaves out", (text, sample) => {
  expect(sampleOf(text)).toBe(sample);
});

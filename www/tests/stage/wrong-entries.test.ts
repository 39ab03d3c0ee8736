// Which log entries the pictures mark in a run that breaks a guarantee.
import { expect, test } from "vitest";

import { wrongEntries } from "../../src/stage/ensemble/violation-marks";
import { playedFile } from "../support/played";

test.each([
  ["an entry that was never committed", "challenges/ghost-write/script", ["S3 1:4"]],
  ["an entry that was not truncated", "scenarios/storage/bug-trunc-error-ignored", ["S3 1:9"]],
  ["an entry that a log skips", "scenarios/sync/bug-diff-with-gap", ["S3 1:3", "S3 1:4"]],
  ["the last copy of a lost write", "challenges/ack-before-fsync/script", ["S3 1:2"]],
  ["a commit that the leader lacks", "challenges/vanishing-read/script", ["S3 1:2"]],
  ["nothing in equal logs", "scenarios/sync/bug-commit-missed-in-sync", []],
])("a violation marks %s", async (_, file, expected) => {
  const { pictures } = await playedFile(file);
  const kind = pictures.at(-1)?.ending?.kind;
  const marked = pictures.filter(({ ending }) => ending?.kind === kind).map(wrongEntries);
  const last = marked.findLast((entries) => entries.length > 0) ?? [];
  expect(last.map(({ sid, zxid }) => `S${sid} ${zxid}`)).toEqual(expected);
});

// Vitest runs this file before every test file, so no test can leave out the check for errors.
import { beforeEach } from "vitest";

import { finishTest } from "./page-errors";

// These hooks run in reverse order, so the check comes after the test has closed its pages.
beforeEach(({ onTestFinished }) => onTestFinished(finishTest));

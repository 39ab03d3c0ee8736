// Runs before each test file. The files share their modules, so it resets the page's global state.
import { configureGlobal } from "fast-check";
import { afterAll, afterEach, vi } from "vitest";

import { clearNotice } from "../../src/lab/actions/notice.svelte";
import { loadMessages, setLanguage } from "../../src/i18n/t.svelte";
import { PROPERTY_SEED } from "./part";
import { loadCore } from "./real";
import { assertRevisionsNamed } from "./watch-core";

configureGlobal(PROPERTY_SEED);
afterEach(() => vi.unstubAllGlobals());
afterEach(assertRevisionsNamed);
afterAll(assertRevisionsNamed);

clearNotice();
await setLanguage("en");
await loadMessages();
await loadCore();

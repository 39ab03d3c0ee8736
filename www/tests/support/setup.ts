// Runs before each test file. The files share their modules, so it resets the page's global state.
import { clearNotice } from "../../src/lab/actions/notice.svelte";
import { loadMessages, setLanguage } from "../../src/i18n/t.svelte";

clearNotice();
await setLanguage("en");
await loadMessages();

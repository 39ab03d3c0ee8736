// Asks for the encoding of a text that is not Unicode, because its bytes alone do not tell.
import { mount, unmount } from "svelte";

import EncodingDialog from "./EncodingDialog.svelte";

const ENCODINGS = [
  "GBK",
  "Big5",
  "Windows-1252",
  "Windows-1250",
  "Windows-1251",
  "Shift_JIS",
  "EUC-KR",
];

/** `read` returns the text in one of the `encodings`. */
export type LegacyText = { encodings: readonly string[]; read: (encoding: string) => string };

export const legacyText = (bytes: Uint8Array): LegacyText => ({
  encodings: ENCODINGS,
  read: (encoding) => new TextDecoder(encoding).decode(bytes),
});

/** Resolves to null if the user closes the dialog. */
export async function chooseEncoding(name: string, text: LegacyText): Promise<string | null> {
  let dialog = {};
  const encoding = await new Promise<string | null>((onchoose) => {
    // The dialog disappears with its page.
    const target = document.querySelector("main") ?? document.body;
    dialog = mount(EncodingDialog, { target, props: { name, ...text, onchoose } });
  });
  await unmount(dialog);
  return encoding;
}

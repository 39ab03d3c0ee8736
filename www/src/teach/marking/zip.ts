// Lists a ZIP archive without unpacking it. This build of zip.js uses the browser's decompressor.
import { BlobReader, type Entry, ZipReader } from "@zip.js/zip.js/lib/zip-core-custom.js";

import { readTextFile } from "../../engine/model/storage/run-file";
import { type LegacyText, legacyText } from "../../ui/choose-encoding";

/** A folder's name ends with a slash. `read` fails as soon as the content exceeds `size`. */
export type Member = { name: string; size: number; read(): Promise<Blob> };

type DecodeName = (name: LegacyText) => Promise<string>;

/** The default of ZIP files, which zip.js decodes, but `TextDecoder` does not. */
const CP437 = "CP437";

/** Windows writes names in the system's encoding, and other programs write UTF-8 without saying so. */
async function nameOf(
  { filename, filenameUTF8, rawFilename }: Entry,
  decode: DecodeName,
): Promise<string> {
  if (filenameUTF8 || rawFilename.every((byte) => byte < 0x80)) return filename;
  const name = await readTextFile(new Blob([rawFilename.slice()]));
  if ("text" in name && !name.legacyBytes) return name.text;

  const { encodings, read } = legacyText(rawFilename);
  return decode({
    encodings: [...encodings, CP437],
    read: (encoding) => (encoding === CP437 ? filename : read(encoding)),
  });
}

export async function* membersOf(archive: Blob, decode: DecodeName): AsyncGenerator<Member> {
  // No name is ever used as a path on a disk.
  const reader = new ZipReader(new BlobReader(archive), {
    useWebWorkers: false,
    strictness: "tolerant",
  });
  for await (const entry of reader.getEntriesGenerator()) {
    yield {
      name: (await nameOf(entry, decode)).replaceAll("\\", "/"),
      size: entry.uncompressedSize,
      read: async () => new Blob(entry.directory ? [] : [await entry.arrayBuffer()]),
    };
  }
}

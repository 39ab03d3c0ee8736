// Lists a ZIP archive without unpacking it. This build of zip.js uses the browser's decompressor.
import { BlobReader, type Entry, ZipReader } from "@zip.js/zip.js/lib/zip-core-custom.js";

import { readTextFile } from "../../engine/model/storage/run-file";

/** A folder's name ends with a slash. `read` fails as soon as the content exceeds `size`. */
export type Member = { name: string; size: number; read(): Promise<Blob> };

/** Windows writes names in the system's encoding, and other programs write UTF-8 without saying so. */
async function nameOf({ filename, filenameUTF8, rawFilename }: Entry): Promise<string> {
  if (filenameUTF8 || rawFilename.every((byte) => byte < 0x80)) return filename;
  const read = await readTextFile(new Blob([rawFilename.slice()]));
  return "text" in read && read.encoding !== "Windows-1252" ? read.text : filename;
}

export async function* membersOf(archive: Blob): AsyncGenerator<Member> {
  // No name is ever used as a path on a disk.
  const reader = new ZipReader(new BlobReader(archive), {
    useWebWorkers: false,
    strictness: "tolerant",
  });
  for await (const entry of reader.getEntriesGenerator()) {
    yield {
      name: (await nameOf(entry)).replaceAll("\\", "/"),
      size: entry.uncompressedSize,
      read: async () => new Blob(entry.directory ? [] : [await entry.arrayBuffer()]),
    };
  }
}

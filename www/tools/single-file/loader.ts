// An inline script of zablab.html, which unpacks the archive and starts the page from blob URLs.
import type { SingleFile } from "../../src/ui/single-file";
import type { Index, PartIndex } from "./archive";

type Asset = { type: string; bytes: Uint8Array<ArrayBuffer>; url?: string };

const NEWLINE = 10;
const REFERENCE = /zablab-asset:([\w.-]+)/g;
/** A valid part without files. */
const EMPTY_PART = "H4sIAAAAAAACA6tWSsvMSS1WsoqOreUCACV61W8NAAAA";
const assets = new Map<string, Asset>();

/** Adds a part's files to `assets`. Rejects if the part is truncated or fails gzip's checksum. */
async function unpackPart(base64: string): Promise<PartIndex> {
  const binary = atob(base64);
  const compressed = new Uint8Array(binary.length);
  for (let at = 0; at < binary.length; at++) compressed[at] = binary.charCodeAt(at);
  const stream = new Blob([compressed]).stream().pipeThrough(new DecompressionStream("gzip"));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  let offset = bytes.indexOf(NEWLINE) + 1;
  const index = JSON.parse(new TextDecoder().decode(bytes.subarray(0, offset))) as PartIndex;
  for (const { name, type, size } of index.files) {
    assets.set(name, { type, bytes: bytes.subarray(offset, offset + size) });
    offset += size;
  }
  return index;
}

async function unpack(archive: string): Promise<Index> {
  const indexes = await Promise.all(archive.split(".").map(unpackPart));
  return indexes.at(-1) as Index;
}

/** The file is damaged only if memory sufficed, and this browser can unpack an intact part. */
async function isDamage(error: unknown): Promise<boolean> {
  if (error instanceof RangeError) return false;
  return unpackPart(EMPTY_PART).then(
    () => true,
    () => false,
  );
}

function assetOf(name: string): Asset {
  const asset = assets.get(name);
  if (!asset) throw new Error(`the archive has no file '${name}'`);
  return asset;
}

/** A file keeps its URL, so that a module is evaluated only once. */
function urlOf(name: string): string {
  const asset = assetOf(name);
  const { type, bytes } = asset;
  asset.url ??= URL.createObjectURL(
    new Blob([type.startsWith("text/") ? resolveReferences(bytes) : bytes], { type }),
  );
  return asset.url;
}

const resolveReferences = (bytes: Uint8Array): string =>
  new TextDecoder().decode(bytes).replace(REFERENCE, (_, name: string) => urlOf(name));

const addStyle = ({ name, parent }: Index["styles"][number]): Promise<unknown> =>
  new Promise((onload, onerror) => {
    const attributes = { rel: "stylesheet", crossOrigin: "", href: urlOf(name), onload, onerror };
    document[parent].append(Object.assign(document.createElement("link"), attributes));
  });

/**
 * Under file:, Chromium refuses module workers, and a worker cannot fetch the page's blobs. So each
 * worker is a classic script, whose first message has the files that it refers to (link.ts).
 */
class PackedWorker extends Worker {
  constructor(url: string | URL, options?: WorkerOptions) {
    super(url, { ...options, type: "classic" });
    const script = [...assets.values()].find((asset) => asset.url === String(url));
    const files = new Map<string, Asset>();
    for (const [, name = ""] of new TextDecoder().decode(script?.bytes).matchAll(REFERENCE)) {
      const { type, bytes } = assetOf(name);
      // Without `slice`, the message would copy the whole archive.
      if (!files.has(urlOf(name))) files.set(urlOf(name), { type, bytes: bytes.slice() });
    }
    this.postMessage(
      files,
      Array.from(files.values(), ({ bytes }) => bytes.buffer),
    );
  }
}

/** A route in the address takes precedence, so that reloads and links work. */
function openSavedRoute(): void {
  const route = document.querySelector<HTMLMetaElement>("meta[name=zablab-route]")?.content;
  if (location.hash === "" && route?.startsWith("#/"))
    history.replaceState(null, "", location.href.replace(/#$/, "") + route);
}

function showFailure(id: "damaged" | "unsupported", error: unknown): void {
  console.error(error);
  document.getElementById("waiting")?.remove();
  document.getElementById(id)?.removeAttribute("hidden");
}

async function start(): Promise<void> {
  const element = document.getElementById("archive");
  const archive = element?.textContent ?? "";
  element?.remove();
  const index = await unpack(archive).catch(async (error: unknown) =>
    showFailure((await isDamage(error)) ? "damaged" : "unsupported", error),
  );
  if (!index) return;
  openSavedRoute();
  // The DOM is no source for copies: a host or a browser extension may have added to it.
  const zablabFile: SingleFile = {
    urlOf,
    source: () => index.shell.join(archive),
    startUrl: location.href,
    isStudentCopy: !archive.includes("."),
  };
  Object.assign(window, { zablabFile, Worker: PackedWorker });
  await Promise.all(index.styles.map(addStyle));
  for (const name of index.scripts) await import(urlOf(name));
}

// This script precedes the archive, so that it can report a truncated file.
document.addEventListener("DOMContentLoaded", () => {
  // tools/browsers/browser-check.ts has replaced the page with its advice.
  if (document.documentElement.hasAttribute("data-unsupported")) return;
  start().catch((error: unknown) => showFailure("unsupported", error));
});

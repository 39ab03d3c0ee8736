// A static file server for the built page. It sends only the headers that any web host sends.
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join, normalize } from "node:path";

export const TYPES: Record<string, string> = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".json": "application/json",
  ".svg": "image/svg+xml",
  ".woff2": "font/woff2",
  ".wasm": "application/wasm",
};

/** The path of an empty page, from which a test can reach the storage of this origin. */
export const BLANK = "/.blank";

export type FileServer = {
  /** Ends with a slash. */
  url: string;
  close: () => Promise<void>;
};

/** Serves `folder` under `path` on the loopback interface. Port 0 picks a free port. */
export const serve = async (folder: string, path: string, listenPort = 0): Promise<FileServer> => {
  const server = createServer((request, response) => {
    const pathname = new URL(request.url ?? "/", "http://host").pathname;
    if (pathname === BLANK) {
      response.writeHead(200, { "Content-Type": "text/html" }).end("<!doctype html>");
      return;
    }
    const name = pathname.startsWith(path)
      ? pathname.slice(path.length) || "index.html"
      : undefined;
    const file =
      name === undefined ? undefined : join(folder, normalize(`/${decodeURIComponent(name)}`));
    if (file === undefined) {
      response.writeHead(404).end();
      return;
    }
    readFile(file).then(
      (bytes) => {
        const type = TYPES[extname(file)] ?? "application/octet-stream";
        // The names of assets contain a hash of their content.
        const cache = name?.startsWith("assets/") && path === "/" ? "max-age=3600" : "no-store";
        response.writeHead(200, { "Content-Type": type, "Cache-Control": cache }).end(bytes);
      },
      () => response.writeHead(404).end(),
    );
  });
  await new Promise<void>((ready) => server.listen(listenPort, "127.0.0.1", ready));
  const { port } = server.address() as AddressInfo;
  return {
    url: `http://127.0.0.1:${port}${path}`,
    close: () =>
      new Promise((closed) => {
        server.closeAllConnections();
        server.close(() => closed());
      }),
  };
};

// Caches the page for offline use. The build (offline.ts) fills in the version and the file names.
// A version is cached completely or not at all, and is deleted when no window uses it.
const VERSION = "%VERSION%";
const FILES = ["%FILES%"];
/** The files of the parts that are cached only once the user has opened them. */
const OPTIONAL_PARTS = new Map(["%OPTIONAL_PARTS%"]);
/** The files that a cached simulator makes needless, each with the module that replaces it. */
const EMPTY_RECORDINGS = new Map(["%EMPTY_RECORDINGS%"]);
/** The files that this version's index.html refers to. */
const ENTRY_FILES = ["%ENTRY_FILES%"];

const { scope } = self.registration;
/** Other pages on the same origin may have caches of their own. */
const CACHE_PREFIX = `${scope} `;
const urlOf = (name) => new URL(name, scope).href;
/** After this long, the cached page is used. */
const NETWORK_TIMEOUT_MS = 4000;

/** A cache entry which records that a part was opened, so that later versions cache it too. */
const markerOf = (part) => urlOf(`opened/${part}`);

const cachePart = async (part) => {
  const cache = await caches.open(CACHE_PREFIX + VERSION);
  await cache.put(markerOf(part), new Response());
  const cached = new Set((await cache.keys()).map(({ url }) => url));
  await cache.addAll(
    OPTIONAL_PARTS.get(part)
      .map(urlOf)
      .filter((url) => !cached.has(url)),
  );
};

const cacheVersion = async () => {
  // Only index.html must be revalidated: the names of assets contain a content hash.
  const page = await fetch(urlOf("./"), { cache: "no-cache" });
  const text = await page.text();
  if (!page.ok || !ENTRY_FILES.every((name) => text.includes(name)))
    throw new Error("the host now serves another version");
  const cache = await caches.open(CACHE_PREFIX + VERSION);
  await cache.addAll(FILES.map(urlOf));
  for (const part of OPTIONAL_PARTS.keys())
    if (await caches.match(markerOf(part))) await cachePart(part);
  await cache.put(urlOf("./"), new Response(text, { headers: page.headers }));
};

const deleteOldVersions = async () => {
  const names = await caches.keys();
  await Promise.all(
    names
      .filter((name) => name.startsWith(CACHE_PREFIX) && name !== CACHE_PREFIX + VERSION)
      .map((name) => caches.delete(name)),
  );
  // Lets the first visit continue offline.
  await self.clients.claim();
};

const networkFirst = async (request) => {
  const cached = await (await caches.open(CACHE_PREFIX + VERSION)).match(urlOf("./"), ANY_VARIANT);
  if (!cached) return fetch(request);
  const timeout = new Promise((done) => {
    setTimeout(() => done(cached), NETWORK_TIMEOUT_MS);
  });
  return Promise.race([fetch(request).catch(() => cached), timeout]);
};

// A host's `Vary` header would hide a file from any request but the one that has cached it.
const ANY_VARIANT = { ignoreVary: true };
const cacheFirst = async (request) => (await caches.match(request, ANY_VARIANT)) ?? fetch(request);

self.addEventListener("install", (event) => event.waitUntil(cacheVersion()));
self.addEventListener("activate", (event) => event.waitUntil(deleteOldVersions()));
self.addEventListener("message", (event) => {
  const parts = [...OPTIONAL_PARTS.keys()].filter((part) => event.data.includes(part));
  // After a failure, opening the part tries again.
  event.waitUntil(Promise.allSettled(parts.map(cachePart)));
});
self.addEventListener("fetch", (event) => {
  const { request } = event;
  const { origin, pathname } = new URL(request.url);
  const url = origin + pathname;
  const empty = url.startsWith(scope) && EMPTY_RECORDINGS.get(url.slice(scope.length));
  // Other URLs on this host do not belong to the page.
  if (request.mode === "navigate" && (url === scope || url === urlOf("index.html")))
    event.respondWith(networkFirst(request));
  else if (empty)
    event.respondWith(new Response(empty, { headers: { "Content-Type": "text/javascript" } }));
  else if (url.startsWith(urlOf("assets/")) || FILES.some((name) => urlOf(name) === url))
    event.respondWith(cacheFirst(request));
});

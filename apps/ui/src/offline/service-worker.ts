/**
 * Makes an app work offline, and ensures that a page loads all of its files from one version. The next version is
 * downloaded in the background and activates at a page's request, if no other page is open.
 */

/**
 * This version's files, as paths relative to the app directory with their integrity hashes. The page itself has the
 * path "". Files whose name starts with `on-demand-` are downloaded only if the app has requested one of them.
 */
declare const APP_FILES: readonly (readonly [path: string, hash: string])[];

interface ExtendableEvent extends Event {
  waitUntil(work: Promise<unknown>): void;
}

interface FetchEvent extends ExtendableEvent {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}

/** The subset of the service worker's global scope that this module uses. */
interface Scope {
  readonly registration: ServiceWorkerRegistration;
  readonly clients: {
    matchAll(options: {
      readonly includeUncontrolled: boolean;
    }): Promise<readonly { readonly url: string }[]>;
  };
  skipWaiting(): Promise<void>;
  addEventListener(type: "install" | "activate", listener: (event: ExtendableEvent) => void): void;
  addEventListener(type: "message", listener: (event: MessageEvent & ExtendableEvent) => void): void;
  addEventListener(type: "fetch", listener: (event: FetchEvent) => void): void;
}

const scope = globalThis as unknown as Scope;
const baseUrl = scope.registration.scope;

/** A cache name unique to this app and version. Apps on the same origin share cache storage. */
const cacheName = `${baseUrl} ${APP_FILES.map(([, hash]) => hash).join(" ")}`;
const hashes = new Map(APP_FILES.map(([path, hash]) => [new URL(path, baseUrl).href, hash]));
const isOnDemand = (url: string) => url.startsWith(`${baseUrl}files/on-demand-`);

scope.addEventListener("install", (event) => event.waitUntil(install()));
scope.addEventListener("activate", (event) => event.waitUntil(removeOldCaches()));
scope.addEventListener("message", (event) => event.waitUntil(handleActivationRequest(event)));
scope.addEventListener("fetch", (event) => {
  const [requested = ""] = event.request.url.split(/[?#]/, 1);
  const url = requested === `${baseUrl}index.html` ? baseUrl : requested;
  if (event.request.method === "GET" && hashes.has(url))
    event.respondWith(cachedResponse(url, event.request));
});

/**
 * Caches this version's files. Rejects if a file is missing or fails its integrity check, which keeps the previous
 * version active until the browser retries.
 */
async function install(): Promise<void> {
  const cache = await caches.open(cacheName);
  const needsAll = await hasUsedOnDemandFiles();
  const urls = [...hashes.keys()].filter((url) => needsAll || !isOnDemand(url));
  await Promise.all(urls.map(async (url) => cache.put(url, await download(url))));
}

async function download(url: string): Promise<Response> {
  // Files with hashed names can come from the HTTP cache, because the page has just loaded them.
  const mode = url.startsWith(`${baseUrl}files/`) ? "default" : "no-cache";
  const file = await fetch(url, { integrity: hashes.get(url) ?? "", cache: mode });
  if (!file.ok) throw new Error(`failed to load ${url} (HTTP ${file.status})`);
  return file;
}

async function hasUsedOnDemandFiles(): Promise<boolean> {
  for (const name of await oldCacheNames()) {
    const requests = await (await caches.open(name)).keys();
    if (requests.some(({ url }) => isOnDemand(url))) return true;
  }
  return false;
}

async function oldCacheNames(): Promise<readonly string[]> {
  return (await caches.keys()).filter((name) => name.startsWith(`${baseUrl} `) && name !== cacheName);
}

async function removeOldCaches(): Promise<void> {
  await Promise.all((await oldCacheNames()).map((name) => caches.delete(name)));
}

async function cachedResponse(url: string, request: Request): Promise<Response> {
  const cache = await caches.open(cacheName);
  const cached = await cache.match(url);
  // The browser may evict the cache to free space.
  if (cached !== undefined || !isOnDemand(url)) return cached ?? fetch(request);
  const file = await download(url);
  // The file is usable even if there is no space to cache it.
  await cache.put(url, file.clone()).catch(() => {});
  return file;
}

/**
 * Handles a page's request to activate this version, and replies with the decision. Declines while other pages are
 * open.
 */
async function handleActivationRequest({ ports: [port] }: MessageEvent): Promise<void> {
  const pages = await scope.clients.matchAll({ includeUncontrolled: true });
  const isOnlyPage = pages.filter(({ url }) => url.startsWith(baseUrl)).length < 2;
  port?.postMessage(isOnlyPage);
  if (isOnlyPage) await scope.skipWaiting();
}

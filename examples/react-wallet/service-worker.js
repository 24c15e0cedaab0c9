// Serves the page's own files if the server is unreachable. `vite.config.js` defines `BUILD`.
const PREFIX = "wallet-page-";
const CACHE = PREFIX + BUILD.version;
const URLS = BUILD.files.map((file) => new URL(file, location.href).href);

addEventListener("install", (event) => {
  event.waitUntil(caches.open(CACHE).then((cache) => cache.addAll(URLS)));
});

addEventListener("activate", (event) => {
  const isOutdated = (name) => name.startsWith(PREFIX) && name !== CACHE;
  const removeOutdated = (names) => Promise.all(names.filter(isOutdated).map((name) => caches.delete(name)));
  event.waitUntil(caches.keys().then(removeOutdated));
});

addEventListener("fetch", (event) => {
  const { request } = event;
  if (!URLS.includes(request.url)) return;
  event.respondWith(fetch(request).catch(() => caches.match(request, { cacheName: CACHE, ignoreVary: true })));
});

// Service worker of the console. It serves the gate's or the driver's page without a network, from the cache that
// src/console/modules/gate/offlinePage.ts fills. API requests pass it untouched.
const cacheName = 'chepiao-gate'
const offlinePaths = ['/console/gate', '/console/driver']
const networkTimeoutMs = 4000

const cached = (url) => caches.match(url, { cacheName, ignoreVary: true })

async function openPage(request) {
  const pages = await Promise.all(offlinePaths.map(cached))
  const page = pages.find(Boolean)
  const path = offlinePaths[pages.indexOf(page)]
  const fresh = fetch(request)
  if (!page) return fresh
  if (new URL(request.url).pathname !== path) return fresh.catch(() => Response.redirect(path))
  // A weak signal, or a proxy without its server, is as bad as no network.
  const late = new Promise((resolve) => setTimeout(resolve, networkTimeoutMs, page))
  return Promise.race([fresh.then((response) => (response.status < 500 ? response : page), () => page), late])
}

self.addEventListener('install', () => self.skipWaiting())
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()))

self.addEventListener('fetch', (event) => {
  const { request } = event
  if (request.method !== 'GET') return
  if (request.mode === 'navigate') event.respondWith(openPage(request))
  else if (new URL(request.url).pathname.startsWith('/assets/')) event.respondWith(cached(request.url).then((file) => file ?? fetch(request)))
})

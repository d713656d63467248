// Service worker of the console. It serves the gate page without a network, from the cache that
// src/console/modules/gate/offlinePage.ts fills. API requests pass it untouched.
const cacheName = 'chepiao-gate'
const gate = '/console/gate'
const networkTimeoutMs = 4000

const cached = (url) => caches.match(url, { cacheName, ignoreVary: true })

async function openPage(request) {
  const page = await cached(gate)
  const fresh = fetch(request)
  if (!page) return fresh
  if (new URL(request.url).pathname !== gate) return fresh.catch(() => Response.redirect(gate))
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

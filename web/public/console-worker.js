// Service worker of the console. It serves the gate's or the driver's page without a network, from the cache that
// src/console/modules/gate/offlinePage.ts fills. API requests pass it untouched.
const cacheName = 'chepiao-gate'
const offlinePaths = ['/console/gate', '/console/driver']
// The network comes first, so that a new release shows. Other pages get longer, because they cannot be shown from here.
const ownPageTimeoutMs = 1000
const otherPageTimeoutMs = 4000

const cached = (url) => caches.match(url, { cacheName, ignoreVary: true })

async function openPage(request) {
  const pages = await Promise.all(offlinePaths.map(cached))
  const page = pages.find(Boolean)
  const path = offlinePaths[pages.indexOf(page)]
  const fresh = fetch(request)
  if (!page) return fresh
  const isOwn = new URL(request.url).pathname === path
  const stored = isOwn ? page : Response.redirect(path)
  // A weak signal, or a proxy without its server, is as bad as no network. A connection can also stall after the headers.
  const whole = fresh.then(async (response) => (await response.clone().arrayBuffer(), isOwn && response.status >= 500 ? page : response))
  const late = new Promise((resolve) => setTimeout(resolve, isOwn ? ownPageTimeoutMs : otherPageTimeoutMs, stored))
  return Promise.race([whole.catch(() => stored), late])
}

self.addEventListener('install', () => self.skipWaiting())
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()))

self.addEventListener('fetch', (event) => {
  const { request } = event
  if (request.method !== 'GET') return
  if (request.mode === 'navigate') event.respondWith(openPage(request))
  else if (new URL(request.url).pathname.startsWith('/assets/')) event.respondWith(cached(request.url).then((file) => file ?? fetch(request)))
})

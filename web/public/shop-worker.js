// Service worker of the shop. It shows push messages and opens the app without a network.
// The build writes shop-files.js, so each release installs anew. API requests and the consoles pass untouched.
self.importScripts('/push-worker.js', '/shop-files.js')

const { version, entry, files } = self.shopFiles
const cachePrefix = 'chepiao-shop-'
const cacheName = cachePrefix + version
const theme = '/theme.css'
const networkTimeoutMs = 3000
const notShopPage = /^\/(api|console|agency|reference|metrics|healthz|readyz|leaderz)(\/|$)|\./

const cached = (url) => caches.match(url, { cacheName, ignoreVary: true })

async function install() {
  const page = await fetch('/', { headers: { accept: 'text/html' } })
  // During an upgrade, the page may come from another release than this worker.
  if (!page.ok || !(await page.clone().text()).includes(entry)) throw new Error('the page does not fit this release')
  const cache = await caches.open(cacheName)
  await cache.addAll([...files, theme])
  await cache.put('/', page)
}

async function removeOlderReleases() {
  const names = await caches.keys()
  await Promise.all(names.filter((name) => name.startsWith(cachePrefix) && name !== cacheName).map((name) => caches.delete(name)))
}

// A weak signal, or a proxy without its server, is as bad as no network.
function freshOr(fresh, saved) {
  if (!saved) return fresh
  const late = new Promise((resolve) => setTimeout(resolve, networkTimeoutMs, saved))
  return Promise.race([fresh.then((response) => (response.status < 500 ? response : saved), () => saved), late])
}

// The network comes first, so that a new release shows at once.
async function openPage(request) {
  const page = await cached('/')
  return freshOr(fetch(request), page)
}

// The operator's colours change between releases, and no page is drawn without them.
async function openTheme(request) {
  const saved = await cached(theme)
  const fresh = fetch(request).then(async (response) => {
    if (response.ok && saved) await (await caches.open(cacheName)).put(theme, response.clone())
    return response
  })
  return freshOr(fresh, saved)
}

self.addEventListener('install', (event) => event.waitUntil(Promise.all([entry && install(), self.skipWaiting()])))
self.addEventListener('activate', (event) => event.waitUntil(Promise.all([removeOlderReleases(), self.clients.claim()])))

self.addEventListener('fetch', (event) => {
  const { request } = event
  const { origin, pathname } = new URL(request.url)
  if (request.method !== 'GET' || origin !== self.location.origin) return
  if (request.mode === 'navigate') {
    if (!notShopPage.test(pathname)) event.respondWith(openPage(request))
  } else if (pathname === theme) {
    event.respondWith(openTheme(request))
  } else if (files.includes(pathname)) {
    event.respondWith(cached(pathname).then((file) => file ?? fetch(request)))
  }
})

// Keeps the files of one page, the gate's or the driver's, in the cache that public/console-worker.js serves without a network.
import { fetchInTime } from '@/api/deadline'

const cacheName = 'chepiao-gate'

const loaded = new Set<string>()

// Call it at the start: the browser keeps only a limited list of what a page has loaded.
export function trackLoadedFiles() {
  new PerformanceObserver((list) => {
    for (const { name } of list.getEntries()) if (name.startsWith(`${location.origin}/assets/`)) loaded.add(name)
  }).observe({ type: 'resource', buffered: true })
}

// True if the page will now open without a network.
export async function cachePage(path: string): Promise<boolean> {
  if (!import.meta.env.PROD || !('serviceWorker' in navigator)) return false
  await navigator.serviceWorker.register('/console-worker.js', { scope: '/console/' })
  // What the page may still need: the camera's decoder, and the page that follows a sign-out.
  const [{ wasmUrl }] = await Promise.all([import('./decoder'), import('../../shell/SignInPage.vue')])
  const page = await fetchInTime(path, { headers: { accept: 'text/html' } })
  const entry = document.querySelector('script[type=module]')?.getAttribute('src')
  // After an upgrade of the server, its page no longer fits the files of this one.
  if (!page.ok || !entry || !(await page.clone().text()).includes(entry)) return false

  const linked = [...document.querySelectorAll<HTMLLinkElement>('link[href^="/assets/"]')].map(({ href }) => href)
  const files = new Set([...loaded, ...linked, entry, wasmUrl].map((url) => new URL(url, location.href).href))
  const cache = await caches.open(cacheName)
  const cached = (await cache.keys()).map(({ url }) => url)
  await cache.addAll([...files].filter((url) => !cached.includes(url)))
  await cache.put(path, page)
  await Promise.all(cached.filter((url) => !files.has(url) && new URL(url).pathname !== path).map((url) => cache.delete(url)))
  await navigator.serviceWorker.ready
  return true
}

import type { Router } from 'vue-router'
import { fetchInTime } from '@/api/deadline'

async function hasNewRelease(): Promise<boolean> {
  const entry = document.querySelector('script[type=module][src^="/assets/"]')?.getAttribute('src')
  const page = entry ? await fetchInTime('/', { headers: { accept: 'text/html' } }) : undefined
  return !!entry && !!page?.ok && !(await page.text()).includes(entry)
}

// After an upgrade, the files that an open tab has yet to load are gone. It then opens the page in the new release.
export function followRelease(router: Router): void {
  router.onError(async (error: unknown, to) => {
    if (await hasNewRelease().catch(() => false)) location.assign(to.fullPath)
    else console.error(error)
  })
}

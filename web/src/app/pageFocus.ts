// Moves the focus to the heading of each new page, so that a screen reader announces it and Tab continues from there.
import { nextTick } from 'vue'
import { START_LOCATION, type Router } from 'vue-router'

export function focusPageHeadings(router: Router): void {
  let observer: MutationObserver | undefined

  router.afterEach(async (to, from, failure) => {
    if (failure || from === START_LOCATION || to.path === from.path) return
    observer?.disconnect()
    const before = document.activeElement
    await nextTick()
    const main = document.querySelector('main')
    // A page that placed the focus itself keeps it there.
    if (!main || (document.activeElement !== before && main.contains(document.activeElement))) return
    if (focusHeading(main)) return

    // The heading of some pages arrives with their data.
    main.focus({ preventScroll: true })
    observer = new MutationObserver(() => {
      if (document.activeElement !== main || focusHeading(main)) observer?.disconnect()
    })
    observer.observe(main, { childList: true, subtree: true })
  })
}

function focusHeading(main: HTMLElement): boolean {
  const heading = main.querySelector('h1')
  if (!heading) return false
  heading.tabIndex = -1
  heading.focus({ preventScroll: true })
  return true
}

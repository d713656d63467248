import { afterAll, afterEach, expect, vi } from 'vitest'
import { config, disableAutoUnmount, enableAutoUnmount } from '@vue/test-utils'
import { i18n, operatorInChina, operatorMode, setLocale } from '@/i18n'
import { addBundledTexts } from '@/i18n/bundledTexts'

config.global.plugins = [i18n]
// This runs for every spec file, and each console has over fifty files of messages.
const spec = expect.getState().testPath ?? ''
if (spec.includes('/web/src/console/')) (await import('@/console/i18n')).addConsoleMessages()
else if (spec.includes('/web/src/agency/')) (await import('@/agency/i18n')).addAgencyMessages()
else addBundledTexts()
setLocale('en')
// The samples are trains.
operatorMode.value = 'rail'
operatorInChina.value = false

// jsdom knows the element but not how to open it.
HTMLDialogElement.prototype.showModal = function () {
  this.open = true
}
HTMLDialogElement.prototype.close = function () {
  this.open = false
}
enableAutoUnmount(afterEach)

// A request that no spec answers stays open. If it failed, the client's retry would reach the next file's mock.
globalThis.fetch = () => new Promise(() => undefined)

// Node 18 copies a body through a message port. Fake timers outrun that, and every request would meet its deadline.
Response.prototype.clone = function () {
  const [own, copy] = this.body?.tee() ?? [null, null]
  const rest = new Response(own, this)
  for (const read of ['arrayBuffer', 'blob', 'json', 'text'] as const) Object.defineProperty(this, read, { value: () => rest[read](), configurable: true })
  Object.defineProperty(this, 'body', { value: own, configurable: true })
  return new Response(copy, this)
}

// The next file runs in the same window.
const stubs = { ...config.global.stubs }
afterAll(() => {
  config.global.stubs = stubs
  disableAutoUnmount()
  vi.useRealTimers()
  vi.unstubAllGlobals()
  localStorage.clear()
  sessionStorage.clear()
  history.replaceState(null, '', '/')
  document.head.replaceChildren()
  document.body.replaceChildren()
})

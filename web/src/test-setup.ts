import { afterEach, expect } from 'vitest'
import { config, enableAutoUnmount } from '@vue/test-utils'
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

// A request that no spec answers stays open. If it failed, the client's retry would reach the next test's mock.
globalThis.fetch = () => new Promise(() => undefined)

import { afterEach } from 'vitest'
import { config, enableAutoUnmount } from '@vue/test-utils'
import { addAgencyMessages } from '@/agency/i18n'
import { addConsoleMessages } from '@/console/i18n'
import { i18n, operatorMode, setLocale } from '@/i18n'

config.global.plugins = [i18n]
addConsoleMessages()
addAgencyMessages()
setLocale('en')
// The samples are trains.
operatorMode.value = 'rail'

// jsdom knows the element but not how to open it.
HTMLDialogElement.prototype.showModal = function () {
  this.open = true
}
HTMLDialogElement.prototype.close = function () {
  this.open = false
}
enableAutoUnmount(afterEach)

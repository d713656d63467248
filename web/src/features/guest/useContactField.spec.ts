import { createPinia, setActivePinia } from 'pinia'
import { expect, test } from 'vitest'
import { useSettingsStore } from '@/stores/settings'
import type { Settings } from '@/api/types'
import { contactError, contactOf } from './useContactField'

function errorsWith(settings: Partial<Settings>) {
  setActivePinia(createPinia())
  useSettingsStore().settings = settings as Settings
  return ['', '138 0013 8000', 'kim@example.org', 'kim'].map(contactError)
}

test('a guest may give what the shop can send to', () => {
  expect(errorsWith({ sends_email: true })).toEqual(['guest.emailMissing', 'guest.emailInvalid', undefined, 'guest.emailInvalid'])
  expect(errorsWith({ sends_sms: true })).toEqual(['sms.phoneMissing', undefined, 'sms.phoneInvalid', 'sms.phoneInvalid'])
  expect(errorsWith({ sends_email: true, sends_sms: true })).toEqual(['sms.contactMissing', undefined, undefined, 'sms.contactInvalid'])
})

test('an address that starts with digits is no phone number, and full-width digits are one', () => {
  expect(['13800138000@qq.com', '＋８６ １３８００１３８０００'].map((typed) => Object.keys(contactOf(typed)))).toEqual([['email'], ['phone']])
})

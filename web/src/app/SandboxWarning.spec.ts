import { mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { expect, it } from 'vitest'
import type { PaymentMethod, Settings } from '@/api/types'
import { useSettingsStore } from '@/stores/settings'
import SandboxWarning from './SandboxWarning.vue'

function textWith(methods: PaymentMethod[], isSample = false, isTest = false) {
  setActivePinia(createPinia())
  useSettingsStore().settings = { payment_methods: methods, sample_data: isSample, test_mode: isTest } as Settings
  return mount(SandboxWarning).text()
}

it('warns only while the sandbox is offered', () => {
  expect(textWith(['alipay', 'sandbox'])).toContain('Test mode')
  expect(textWith(['alipay', 'balance'])).toBe('')
})

it('warns while a provider has test keys', () => {
  expect(textWith(['stripe'], false, true)).toContain('not valid for travel')
})

it('says in the same line that the timetable is a sample', () => {
  expect(textWith(['alipay'], true)).toBe('Sample timetable: these trains are not real')
  expect(textWith(['sandbox'], true)).toBe('Demo: sample trains and test payments')
})

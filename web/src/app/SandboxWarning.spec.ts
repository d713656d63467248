import { mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { expect, it } from 'vitest'
import type { Settings } from '@/api/types'
import { useSettingsStore } from '@/stores/settings'
import SandboxWarning from './SandboxWarning.vue'

function textWith(settings: Partial<Settings>) {
  setActivePinia(createPinia())
  useSettingsStore().settings = { has_trains: true, ...settings } as Settings
  return mount(SandboxWarning).text()
}

it('warns only in test mode', () => {
  expect(textWith({ test_mode: true })).toContain('not valid for travel')
  expect(textWith({ test_mode: false })).toBe('')
})

it('says that a live shop with assumed fares does not sell yet', () => {
  expect(textWith({ fares_assumed: true })).toContain('not on sale yet')
})

it('says in the same line that the timetable is a sample', () => {
  expect(textWith({ sample_data: true })).toBe('Sample timetable: these trains are not real')
  expect(textWith({ sample_data: true, test_mode: true })).toBe('Demo: sample trains and test payments')
})

import { shallowMount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { expect, it, vi } from 'vitest'
import type { Settings } from '@/api/types'
import SearchForm from '@/features/search/SearchForm.vue'
import { useSettingsStore } from '@/stores/settings'
import SearchView from './SearchView.vue'

vi.mock('vue-router', () => ({ useRouter: () => ({}) }))

it.each([true, false])('offers a search only if there are trains: %s', (hasTrains) => {
  setActivePinia(createPinia())
  useSettingsStore().settings = { has_trains: hasTrains } as Settings
  const page = shallowMount(SearchView)
  expect(page.findComponent(SearchForm).exists()).toBe(hasTrains)
  expect(page.text().includes('No tickets are on sale yet')).toBe(!hasTrains)
})

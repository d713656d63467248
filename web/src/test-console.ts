import { h, type Component } from 'vue'
import { createMemoryHistory, createRouter } from 'vue-router'
import { flushPromises, mount } from '@vue/test-utils'
import type { Settings } from '@/api/types'
import { openConfirmation } from '@/console/composables/confirm'
import ConfirmHost from '@/console/shell/ConfirmHost.vue'
import { useSettingsStore } from '@/stores/settings'

// For specs: a console page at an address, in Beijing time. Call signInWith first.
export async function mountPage(page: Component, address = '/') {
  openConfirmation.value = undefined
  useSettingsStore().settings = { zone: 'Asia/Shanghai', currency: 'CNY', today: '2026-12-17' } as Settings
  const router = createRouter({ history: createMemoryHistory(), routes: [{ path: '/:path(.*)*', component: page }] })
  await router.push(address)
  const view = mount({ render: () => h('div', [h(page), h(ConfirmHost)]) }, { attachTo: document.body, global: { plugins: [router] } })
  await flushPromises()

  // The last of that text, so that a dialog's button comes before the one that opened it.
  const button = (text: string) => view.findAll('button').filter((each) => each.text() === text).at(-1)
  return {
    view,
    button,
    rows: () => view.findAll('tbody tr').map((row) => row.findAll('td').map((cell) => cell.text()).join(' | ')),
    async press(text: string) {
      await button(text)!.trigger('click')
      await flushPromises()
    },
    async submit(fields: Record<string, string> = {}) {
      for (const [label, value] of Object.entries(fields)) {
        const id = view.findAll('label').find((each) => each.text() === label)!.attributes('for')
        await view.find(`[id="${id}"]`).setValue(value)
      }
      await view.find('form').trigger('submit')
      await flushPromises()
    },
  }
}

import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { expect, it, vi } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import { api } from '@/api/endpoints'
import { ApiError, type Problem } from '@/api/problem'
import type { Booking, Settings } from '@/api/types'
import { routes } from '@/app/router'
import { useSessionStore } from '@/stores/session'
import { useSettingsStore } from '@/stores/settings'
import FindBookingView from './FindBookingView.vue'
import { guestApi } from './guestApi'

it("opens an account's booking with a texted code, and creates no account", async () => {
  setActivePinia(createPinia())
  useSettingsStore().settings = { sends_sms: true } as Settings
  vi.spyOn(guestApi, 'openByPhone').mockRejectedValue(new ApiError({ code: 'unknown_order', status: 404 } as Problem))
  const signIn = vi.spyOn(useSessionStore(), 'signInByPhone').mockResolvedValue()
  vi.spyOn(api, 'booking').mockResolvedValue({ booking_id: 'b1' } as Booking)
  const router = createRouter({ history: createMemoryHistory(), routes })
  await router.push('/find-booking?reference=K7QM2XPD')
  const push = vi.spyOn(router, 'push').mockResolvedValue()
  const view = mount(FindBookingView, { global: { plugins: [router] } })
  await flushPromises()

  await view.get('input[type=tel]').setValue('13800138000')
  await view.get('input[autocomplete=one-time-code]').setValue('123456')
  await view.get('form').trigger('submit')
  await flushPromises()
  expect(signIn).toHaveBeenCalledWith({ phone: '13800138000', sms_code: '123456', new_account: false })
  expect(push).toHaveBeenCalledWith({ name: 'order', params: { id: 'b1' } })
})

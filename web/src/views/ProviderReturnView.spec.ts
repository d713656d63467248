import { flushPromises, mount, RouterLinkStub } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it, vi, type MockInstance } from 'vitest'
import { api } from '@/api/endpoints'
import { ApiError } from '@/api/problem'
import { leave } from '@/features/account/providerSignIn'
import { useSessionStore } from '@/stores/session'
import ProviderReturnView from './ProviderReturnView.vue'

const router = vi.hoisted(() => ({ query: {} as Record<string, string>, replace: vi.fn() }))
vi.mock('vue-router', () => ({ useRoute: () => router, useRouter: () => router }))

let finish: MockInstance<typeof api.finishProviderSignIn>

beforeEach(() => {
  localStorage.clear()
  sessionStorage.clear()
  setActivePinia(createPinia())
  finish = vi.spyOn(api, 'finishProviderSignIn').mockResolvedValue({ token: 't', expires_at: '2099-01-01T00:00:00Z', username: 'wei' })
  router.replace.mockReset()
  router.query = { code: 'c', state: 's' }
})

async function shown() {
  const view = mount(ProviderReturnView, { global: { stubs: { RouterLink: RouterLinkStub } } })
  await flushPromises()
  return view
}

it('signs in whoever left from here, and goes on', async () => {
  leave({ secret: 'kept', next: '/orders' })
  await shown()
  expect(finish).toHaveBeenCalledWith({ code: 'c', state: 's', secret: 'kept' })
  expect(useSessionStore().username).toBe('wei')
  expect(router.replace).toHaveBeenCalledWith('/orders')
})

it('does not follow a path that leads elsewhere', async () => {
  leave({ secret: 'kept', next: '//evil.example' })
  await shown()
  expect(router.replace).toHaveBeenCalledWith('/')
})

it('asks nothing for somebody who did not leave from here', async () => {
  const view = await shown()
  expect(finish).not.toHaveBeenCalled()
  expect(view.text()).toContain('We couldn’t sign you in')
})

it('says that the provider refused', async () => {
  leave({ secret: 'kept', next: '/' })
  router.query = { error: 'access_denied', state: 's' }
  const text = { zh: '单点登录失败', en: 'Single sign-on failed' }
  finish.mockRejectedValue(new ApiError({ code: 'identity_provider_failed', status: 502, text, field: undefined }))
  const view = await shown()
  expect(finish).toHaveBeenCalledWith({ error: 'access_denied', state: 's', secret: 'kept' })
  expect(view.text()).toContain(text.en)
  expect(view.text()).toContain('We couldn’t sign you in')
})

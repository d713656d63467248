import { flushPromises, mount } from '@vue/test-utils'
import { afterEach, expect, it, vi } from 'vitest'
import { listScreens } from './api'
import LatestScreen from './LatestScreen.vue'

vi.mock('./api')
afterEach(() => vi.useRealTimers())

it('shows a second screen that came within the same second', async () => {
  const at = '2026-11-20T08:00:00+08:00'
  vi.useFakeTimers({ now: Date.parse(at), toFake: ['Date', 'setTimeout', 'clearTimeout'] })
  vi.mocked(listScreens).mockResolvedValueOnce([{ at, kind: 'text', body: 'first' }]).mockResolvedValue([{ at, kind: 'text', body: 'second' }])
  const thumbnail = mount(LatestScreen, { props: { terminalId: '1', at, label: 'Screen' } })
  await flushPromises()
  expect(thumbnail.text()).toBe('first')
  await vi.runAllTimersAsync()
  expect(thumbnail.text()).toBe('second')
})

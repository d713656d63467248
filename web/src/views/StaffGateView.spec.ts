import { flushPromises, mount, RouterLinkStub } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { ApiError, networkProblem } from '@/api/problem'
import { staffApi } from '@/api/staff'
import type { Departure } from '@/api/types'
import { sampleBoarding } from '@/test-samples'
import StaffGateView from './StaffGateView.vue'

const used = new ApiError({
  code: 'already_checked_in', status: 409, text: { zh: '该车票已检票', en: 'Used already' }, field: undefined,
})

function opened(departure?: string) {
  const view = mount(StaffGateView, {
    props: departure ? { departure } : {}, attachTo: document.body, global: { stubs: { RouterLink: RouterLinkStub } },
  })
  const field = view.find('input')
  async function scan(barcode: string) {
    await field.setValue(barcode)
    await view.find('form').trigger('submit')
    await flushPromises()
  }
  return { view, field, scan }
}

it('says where the passenger sits and is ready for the next one', async () => {
  const checkIn = vi.spyOn(staffApi, 'checkIn').mockResolvedValue(sampleBoarding(1))
  const { view, field, scan } = opened()
  await scan(' CP1abc ')
  expect(checkIn).toHaveBeenCalledExactlyOnceWith('CP1abc', expect.any(String), undefined)
  for (const text of ['May board', 'Coach 02, 1A', 'Second class', 'Beijing South → Shanghai Hongqiao', 'Adult']) {
    expect(view.find('[role="status"]').text()).toContain(text)
  }
  expect(field.element.value).toBe('')
  expect(document.activeElement).toBe(field.element)
})

it('says which departure it serves and takes no tickets for others', async () => {
  const stops = [
    { code: 'VNP', name: '北京南', name_en: 'Beijing South', departs_at: '2026-12-31T08:00:00+08:00' },
    { code: 'AOH', name: '上海虹桥', name_en: 'Shanghai Hongqiao', departs_at: null },
  ]
  vi.spyOn(api, 'departure').mockResolvedValue({ service: 'G101', date: '2026-12-31', stops } as unknown as Departure)
  const checkIn = vi.spyOn(staffApi, 'checkIn').mockResolvedValue(sampleBoarding(1))
  const { view, scan } = opened('24-20261231')
  await scan('CP1abc')
  expect(view.text()).toContain('G101 31 Dec 08:00 · Beijing South → Shanghai Hongqiao')
  expect(checkIn).toHaveBeenCalledExactlyOnceWith('CP1abc', expect.any(String), '24-20261231')
})

it('asks for the document of whoever pays less', async () => {
  vi.spyOn(staffApi, 'checkIn').mockResolvedValue(sampleBoarding(1, { passenger_type: 'student' }))
  const { view, scan } = opened()
  await scan('CP1abc')
  expect(view.text()).toContain('Student: check the document')
})

it('says why somebody may not board, each time with a key of its own', async () => {
  const checkIn = vi.spyOn(staffApi, 'checkIn').mockResolvedValueOnce(sampleBoarding(1)).mockRejectedValue(used)
  const { view, scan } = opened()
  for (let time = 0; time < 3; ++time) await scan('CP1abc')
  expect(view.find('[role="alert"]').text()).toContain('Used already')
  expect(new Set(checkIn.mock.calls.map(([, key]) => key)).size).toBe(3)
})

it('asks again with the same key when the answer was lost', async () => {
  const checkIn = vi.spyOn(staffApi, 'checkIn').mockRejectedValueOnce(new ApiError(networkProblem)).mockResolvedValue(sampleBoarding(1))
  const { view, scan } = opened()
  for (let time = 0; time < 2; ++time) await scan('CP1abc')
  expect(checkIn.mock.calls[0]).toEqual(checkIn.mock.calls[1])
  expect(view.find('[role="alert"]').exists()).toBe(false)
})

it('never shows the answer to the passenger before', async () => {
  vi.spyOn(staffApi, 'checkIn').mockResolvedValueOnce(sampleBoarding(1)).mockReturnValue(new Promise(() => {}))
  const { view, scan } = opened()
  await scan('CP1abc')
  await scan('CP1def')
  expect(view.find('[role="status"]').text()).toBe('')
})

it('lists the last twenty', async () => {
  vi.spyOn(staffApi, 'checkIn').mockResolvedValue(sampleBoarding(1))
  const { view, scan } = opened()
  for (let n = 1; n <= 21; ++n) await scan(`CP1${n}`)
  expect(view.findAll('li')).toHaveLength(20)
  expect(view.find('li').text()).toMatch(/^21/)
})

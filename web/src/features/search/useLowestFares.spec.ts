import { flushPromises } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { effectScope } from 'vue'
import { api } from '@/api/endpoints'
import { useLowestFares } from './useLowestFares'

it.each([
  ['adult,child:0:lap', 'sold_out'],
  ['adult,adult', 'not_enough'],
  ['adult.bicycle', 'unavailable'],
  ['adult~terms', 'unavailable'],
])('calls a day without a fare for %s %s', async (party, status) => {
  const date = '2026-12-18'
  vi.spyOn(api, 'lowestFares').mockResolvedValue([{ date, status: 'sold_out', price: null }])
  const fares = effectScope().run(() => useLowestFares(() => ({ from: 'A', to: 'B', date, party }), () => ({ first: date, last: date })))
  await flushPromises()
  expect(fares?.value.get(date)?.status).toBe(status)
})

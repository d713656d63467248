import { flushPromises } from '@vue/test-utils'
import { afterEach, expect, it, vi } from 'vitest'
import { h } from 'vue'
import { api } from '@/api/endpoints'
import { ApiError, networkProblem } from '@/api/problem'
import type { ClassOffer, Journey, Order, Stations } from '@/api/types'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { sampleCatalog, sampleLeg, sampleOrder, yuan } from '@/test-samples'
import { counterApi, type Shift } from './api'
import CloseShiftDialog from './CloseShiftDialog.vue'
import { replayKey } from './keyReplay'
import SaleFlow from './SaleFlow.vue'
import { cashTender } from './tenders'

const held = sampleOrder({ status: 'RESERVED', due: yuan(553) })
const classes = [{ class: 'second', name: '', name_en: 'Second', available: 3, price: yuan(553) } as ClassOffer]
const journeys = ['G1', 'G2'].map((service): Journey => ({ legs: [{ ...sampleLeg(), service, departure_id: service, classes }], classes, duration_minutes: 60, fares_assumed: false, formation_assumed: false }))
const found = { stations: ['A', 'B'].map((code) => ({ code, name: code, name_en: code, city: code })), more: false, match: null, ambiguous: false, suggestions: [] } as unknown as Stations
const focused = (): HTMLInputElement => document.activeElement as HTMLInputElement
const isWarned = (): boolean => document.body.textContent!.includes('Some keys were not applied')

function delayed<Value>() {
  let settle: (value: Value | Error) => void
  const promise = new Promise<Value>((resolve, reject) => (settle = (value) => (value instanceof Error ? reject(value) : resolve(value))))
  async function answer(value: Value | Error): Promise<void> {
    settle(value)
    await flushPromises()
  }
  return { promise, answer }
}

// As in a browser, an Enter that nothing handles submits the form.
async function type(...keys: string[]): Promise<void> {
  for (const key of keys) {
    if (!replayKey(key) && key === 'Enter') focused().form?.requestSubmit()
    await flushPromises()
  }
}

async function openCounter() {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  sessionStorage.clear()
  sessionStorage.setItem('chepiao.counter.last', JSON.stringify({ from: sampleLeg().from }))
  await signInWith('listTenders')
  const [stations, trains, hold] = [delayed<Stations>(), delayed<Journey[]>(), delayed<Order>()]
  vi.spyOn(api, 'stations').mockReturnValue(stations.promise)
  vi.spyOn(api, 'journeys').mockReturnValue(trains.promise)
  vi.spyOn(counterApi, 'hold').mockReturnValue(hold.promise)
  vi.spyOn(counterApi, 'terms').mockResolvedValue({ tenders: [cashTender, { code: 'card', name: '', name_en: 'Card' }], names_required: false, void_minutes: 15 })
  vi.spyOn(counterApi, 'order').mockResolvedValue(held)
  vi.spyOn(counterApi, 'pay').mockReturnValue(new Promise(() => {}))
  await mountPage({ render: () => h(SaleFlow, { catalog: sampleCatalog() }) })
  return { stations, trains, hold }
}

async function startHold() {
  const { stations, trains, hold } = await openCounter()
  await type('a', 'Enter', 'Enter')
  await stations.answer(found)
  await trains.answer(journeys)
  await type('Enter', 'Enter')
  return hold
}

afterEach(() => void vi.useRealTimers())

it('applies keys in order through the waits for stations and trains', async () => {
  const { stations, trains } = await openCounter()
  await type('a', 'ArrowDown', 'Enter', 'Enter', 'ArrowDown', 'Enter', ...'Anx', 'Backspace', 'n', 'Enter', ...'E1234567', 'Enter')
  vi.advanceTimersByTime(120)
  await stations.answer(found)
  await trains.answer(journeys)
  expect(vi.mocked(api.journeys).mock.lastCall?.[0].to).toBe('B')
  expect(vi.mocked(counterApi.hold).mock.lastCall?.[0]).toMatchObject({ legs: [{ departure_id: 'G2' }], passengers: [{ name: 'Ann', document_number: 'E1234567' }] })
})

it('takes the tender that was chosen during the hold, but only on a new Enter', async () => {
  const hold = await startHold()
  await type('ArrowDown', 'Enter')
  await hold.answer(held)
  vi.advanceTimersByTime(500)
  expect(counterApi.pay).not.toHaveBeenCalled()
  await type('Enter')
  expect(counterApi.pay).toHaveBeenCalledWith('abc', [{ code: 'card', amount: 55_300 }])
})

it('ignores impatient Enters on both sides of the answer', async () => {
  const hold = await startHold()
  await type('Enter')
  await hold.answer(held)
  for (const ms of [400, 400]) {
    vi.advanceTimersByTime(ms)
    await type('Enter')
  }
  expect(counterApi.pay).not.toHaveBeenCalled()
  expect(isWarned()).toBe(false)
})

it.each([[['Enter', 'ArrowDown']], [['Tab', '5']], [['F7', 'X', 'Enter', 'ArrowDown']]])('stops the clerk if %j cannot all be applied', async (keys) => {
  const redeem = vi.spyOn(counterApi, 'redeem')
  const hold = await startHold()
  await type(...keys)
  await hold.answer(held)
  expect(isWarned()).toBe(true)
  expect(redeem).not.toHaveBeenCalled()
})

it('drops the keys after a refusal', async () => {
  const hold = await startHold()
  await type('ArrowDown', 'Enter', 'Enter')
  await hold.answer(new ApiError({ ...networkProblem, status: 409, code: 'sold_out' }))
  expect(document.querySelector('[type=radio]:checked')?.parentElement?.textContent).toContain('G1')
  expect(counterApi.hold).toHaveBeenCalledOnce()
  expect(isWarned()).toBe(true)
})

it.each([['station', { ...found, stations: [] }], ['train', found]])('drops the keys if there is no such %s', async (_, answer) => {
  const { stations, trains } = await openCounter()
  await type('a', 'Enter', 'Enter', '2')
  await stations.answer(answer)
  await trains.answer([])
  expect([focused().value, isWarned()]).toEqual(['', true])
})

it('gives the keyboard back on Esc', async () => {
  await openCounter()
  await type('a', 'Enter', 'Enter', 'G', 'Escape', '+', '1')
  expect([focused().value, isWarned()]).toEqual(['+1', false])
})

it.each(['Enter', 'Tab'])('keeps the counts of a shift apart at %s while its tenders load', async (key) => {
  await signInWith('getShift')
  const shift = { shift_id: '1', clerk: {}, tenders: ['card', 'cheque'].map((code) => ({ tender: { code, name: code, name_en: code } })) } as Shift
  const loading = delayed<Shift>()
  vi.spyOn(counterApi, 'shift').mockReturnValue(loading.promise)
  const close = vi.spyOn(counterApi, 'closeShift').mockResolvedValue(shift)
  await mountPage({ render: () => h(CloseShiftDialog, { shift }) })
  document.querySelector('input')!.focus()
  await type(...'100', key, ...'17.40', key, '5', 'Enter')
  await loading.answer(shift)
  expect(close).not.toHaveBeenCalled()
  await type('Enter')
  expect(close.mock.calls[0]?.[2]).toEqual({ counted: 10_000, note: '', tenders: [{ code: 'card', amount: 1740 }, { code: 'cheque', amount: 500 }] })
})

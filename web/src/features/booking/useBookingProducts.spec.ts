import { createPinia, setActivePinia } from 'pinia'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { effectScope, type EffectScope } from 'vue'
import { api } from '@/api/endpoints'
import * as eventStream from '@/api/eventStream'
import { ApiError } from '@/api/problem'
import type { ClassOffer, Departure, Journey, NewOrder, NewPassenger, OrderCard, Settings } from '@/api/types'
import { useDraftStore } from '@/stores/draft'
import { useSessionStore } from '@/stores/session'
import { useSettingsStore } from '@/stores/settings'
import { sampleExtra, sampleFares, sampleLeg, sampleOrder, samplePass, sampleTicket, yuan } from '@/test-samples'
import { causesRefusal } from './ownHold'
import { useCheckout } from './useCheckout'

const seat: ClassOffer = { class: 'second', name: '', name_en: '', available: 9, price: yuan(100), products: sampleFares }
const journeyOf = (departure_id: string, offer = seat): Journey => ({
  legs: [sampleLeg({ departure_id })], classes: [offer], duration_minutes: 325, fares_assumed: false, formation_assumed: false,
})
const person = (name: string): NewPassenger => ({ name, document_type: 'passport', document_number: '', type: 'adult' })
let scope: EffectScope
let passes: OrderCard[]

beforeEach(async () => {
  vi.useFakeTimers()
  vi.spyOn(eventStream, 'followEvents').mockResolvedValue()
  passes = []
  vi.stubGlobal('fetch', async (url: string) => {
    const orders = passes.map((card, index) => sampleOrder({ order_id: `pass${index}`, card }))
    const body = { extras: url.includes('/no-bikes/') ? [] : [sampleExtra()], orders, products: [] }
    return new Response(JSON.stringify(body))
  })
  sessionStorage.clear()
  localStorage.clear()
  setActivePinia(createPinia())
  scope = effectScope()
  vi.spyOn(api, 'signIn').mockResolvedValue({ token: 't', expires_at: '2099-01-01T00:00:00Z' })
  vi.spyOn(api, 'quoteOrder').mockResolvedValue({ quote: 'q', total: yuan(1), tickets: [], valid_until: '' })
  vi.spyOn(api, 'createOrder').mockResolvedValue(sampleOrder())
  await useSessionStore().signIn({ username: 'demo', password: 'demo-password' })
  useSettingsStore().settings = { documents_required: false, passengers_max: 5, product_kinds: ['fare', 'extra'], waitlist: { cut_off_minutes: [] } } as unknown as Settings
  useDraftStore().choose(journeyOf('1-20261231'), ['second'])
})
afterEach(() => {
  scope.stop()
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

const settle = () => vi.advanceTimersByTimeAsync(1000)
const quoted = async (): Promise<NewOrder> => settle().then(() => vi.mocked(api.quoteOrder).mock.lastCall![0])

async function open(...passengers: NewPassenger[]) {
  if (passengers.length) useDraftStore().passengers = passengers
  const checkout = scope.run(() => useCheckout(() => undefined))!
  await settle()
  return checkout
}

it('orders the lowest fare that is left for the party', async () => {
  await open(person('A'), person('B'))
  expect((await quoted()).legs[0]?.product).toBe('saver')
  useDraftStore().passengers.push(person('C'))
  expect((await quoted()).legs[0]?.product).toBe('standard')
})

it('says at the fares that one has sold out, and does not move to a dearer one', async () => {
  const checkout = await open(person('A'))
  vi.mocked(api.createOrder).mockRejectedValue(new ApiError({ code: 'product_sold_out', status: 409, text: undefined, field: 'legs[0].product' }))
  vi.spyOn(api, 'journeys').mockResolvedValue([journeyOf('1-20261231', { ...seat, products: sampleFares.map((fare) => (fare.available ? { ...fare, available: 0 } : fare)) })])
  await checkout.submit()
  await settle()
  expect(checkout.problemAt('fare 0')?.code).toBe('product_sold_out')
  expect(checkout.products.faresOn(checkout.legs.value[0]!).chosen).toMatchObject({ code: 'saver', available: 0 })
  expect(vi.mocked(api.journeys).mock.lastCall?.[0].child_prices).toBe(true)
})

it('sends extras for the legs of their direction, and none that a train lacks', async () => {
  useDraftStore().chooseInbound(journeyOf('2-20261231'), ['second'])
  const { products } = await open({ ...person('A'), extraCounts: { 1: { bicycle: 1 } } })
  expect((await quoted()).passengers).toEqual([{ ...person('A'), extras: [{ code: 'bicycle', quantity: 1, legs: [1] }] }])
  expect(products.extras.unoffered.value).toEqual([[], []])
  useDraftStore().chooseInbound(journeyOf('no-bikes'), ['second'])
  expect((await quoted()).passengers).toEqual([person('A')])
  expect(products.extras.unoffered.value).toEqual([[], ['bicycle']])
})

it('fills in the holder of a valid pass, who can decline it', async () => {
  passes = [samplePass({ last_day: '2026-12-30' }), samplePass({ rides_used: 10 }), samplePass()]
  const { products } = await open()
  expect(await quoted()).toMatchObject({ passengers: [{ name: 'Li Hua', pass_id: 'pass2' }] })
  expect((await quoted()).legs[0]).not.toHaveProperty('product')
  products.passes.setUsed(products.passes.usable.value[0]!, false)
  expect((await quoted()).passengers[0]).not.toHaveProperty('pass_id')
})

it('orders the fare with the lowest total of the search', async () => {
  const products = [sampleFares[0]!, { ...sampleFares[1]!, total: yuan(180) }, { ...sampleFares[2]!, total: yuan(170) }]
  useDraftStore().choose(journeyOf('1-20261231', { ...seat, products }), ['second'])
  await open(person('A'), person('B'))
  expect((await quoted()).legs[0]?.product).toBe('flex')
})

it('uses the pass of the search before another', async () => {
  passes = [samplePass(), samplePass()]
  useDraftStore().setParty({ kinds: ['adult'], passId: 'pass1' })
  await open()
  expect((await quoted()).passengers).toMatchObject([{ name: 'Li Hua', pass_id: 'pass1' }])
})

it('uses a pass for a part of the ride, with a fare for the rest', async () => {
  const { from, to, departs_at, arrives_at } = sampleLeg()
  const between = { ...from, code: 'TJP' }
  vi.spyOn(api, 'departure').mockResolvedValue({ stops: [{ ...from, departs_at }, between, { ...to, arrives_at }] } as Departure)
  passes = [samplePass({ scope: { ...samplePass().scope!, stations: [from, between] } })]
  await open()
  expect(await quoted()).toMatchObject({ legs: [{ product: 'saver' }], passengers: [{ pass_id: 'pass0' }] })
})

it('joins the waitlist with a pass and a lap infant', async () => {
  const join = vi.spyOn(api, 'joinWaitlist').mockResolvedValue(sampleOrder())
  passes = [samplePass()]
  useDraftStore().choose(journeyOf('1-20261231', { ...seat, available: 0 }), ['second'])
  const checkout = await open(person('Li Hua'), { ...person('B'), type: 'child', on_lap: true })
  await checkout.submit()
  expect(join.mock.lastCall?.[0].passengers).toMatchObject([{ pass_id: 'pass0' }, { on_lap: true }])
})

it('joins the waitlist with a fare that has no contingent, extras and a promo code', async () => {
  const join = vi.spyOn(api, 'joinWaitlist').mockResolvedValue(sampleOrder())
  useDraftStore().choose(journeyOf('1-20261231', { ...seat, available: 0 }), ['second'])
  const checkout = await open({ ...person('A'), extraCounts: { 0: { bicycle: 1 } } })
  checkout.promoCode.value = 'SPRING'
  await checkout.submit()
  expect(join.mock.lastCall?.[0]).toMatchObject({ product: 'standard', promo_code: 'SPRING' })
  expect(join.mock.lastCall?.[0].passengers).toEqual([{ ...person('A'), extras: [{ code: 'bicycle', quantity: 1 }] }])
})

it('blames the buyer’s unpaid order for a sold-out fare only if it holds that fare', () => {
  const ticket = sampleTicket(1, { product: { code: 'saver', name: '', name_en: 'Saver' } })
  const refusal = { code: 'product_sold_out', status: 409, text: undefined, field: 'legs[0].product' }
  const leg = { leg: sampleLeg({ departure_id: ticket.departure_id }), classCode: 'second', seats: [] }
  expect(['saver', 'early'].map((product) => causesRefusal(sampleOrder({ tickets: [ticket] }), refusal, [{ ...leg, product }]))).toEqual([true, false])
})

import { createPinia, setActivePinia } from 'pinia'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { effectScope, type EffectScope } from 'vue'
import { api } from '@/api/endpoints'
import * as eventStream from '@/api/eventStream'
import { ApiError, networkProblem } from '@/api/problem'
import type { ClassOffer, OrderQuote, Settings } from '@/api/types'
import { guestApi } from '@/features/guest/guestApi'
import { useGuestStore } from '@/features/guest/guestStore'
import { lapInfant } from '@/features/passenger/passengerKind'
import { useDraftStore } from '@/stores/draft'
import { useOrderStore } from '@/stores/orders'
import { useSessionStore } from '@/stores/session'
import { useSettingsStore } from '@/stores/settings'
import { sampleLeg, sampleOrder, sampleTicket, yuan } from '@/test-samples'
import { useCheckout } from './useCheckout'

const quoteOf = (quote: string, total = 553): OrderQuote => ({ quote, total: yuan(total), tickets: [], valid_until: '2026-12-17T18:05:00+08:00' })
const refusal = (code: string, field?: string, status = 409) => new ApiError({ code, status, text: undefined, field })
const second: ClassOffer = { class: 'second', name: '二等座', name_en: 'Second class', available: 9, price: yuan(553) }
const journeyOf = (departure_id: string, offer = second) => ({
  legs: [{ ...sampleLeg(), departure_id }], classes: [offer], duration_minutes: 325, fares_assumed: false, formation_assumed: false,
})
const placed = vi.fn()
let scope: EffectScope
let sendAvailability: (event: { data: string }) => void // to the last leg

beforeEach(async () => {
  vi.useFakeTimers()
  vi.spyOn(eventStream, 'followEvents').mockImplementation(async (_address, _signal, onEvent) => {
    sendAvailability = ({ data }) => onEvent({ name: 'availability', data })
  })
  sessionStorage.clear()
  localStorage.clear()
  placed.mockClear()
  setActivePinia(createPinia())
  scope = effectScope()
  vi.spyOn(api, 'signIn').mockResolvedValue({ token: 't', expires_at: '2099-01-01T00:00:00Z' })
  vi.spyOn(api, 'quoteOrder').mockResolvedValue(quoteOf('q1'))
  vi.spyOn(api, 'createOrder').mockResolvedValue(sampleOrder())
  await useSessionStore().signIn({ username: 'demo', password: 'demo-password' })
  useDraftStore().choose(journeyOf('1-20261220'), ['second'])
})
afterEach(() => {
  scope.stop()
  vi.useRealTimers()
})

const open = () => scope.run(() => useCheckout(placed))!
const fillIn = (name = 'Li Hua') => (useDraftStore().passengers = [{ name, document_type: 'passport', document_number: 'E1234567', type: 'adult' }])
const calls = () => vi.mocked(api.createOrder).mock.calls
const settle = () => vi.advanceTimersByTimeAsync(1000)

async function filledIn() {
  const checkout = open()
  fillIn()
  await settle()
  return checkout
}

function reload() {
  scope.stop()
  scope = effectScope()
  setActivePinia(createPinia())
  return open()
}

it('requests a quote once the form is complete, and not at each key', async () => {
  const { quote } = open()
  await settle()
  expect(api.quoteOrder).not.toHaveBeenCalled()
  for (const name of ['L', 'Li', 'Li Hua']) {
    fillIn(name)
    await vi.advanceTimersByTimeAsync(100)
  }
  await settle()
  expect(api.quoteOrder).toHaveBeenCalledOnce()
  expect(quote.value?.total).toEqual(yuan(553))
  fillIn('Zhao Lei')
  expect(quote.value).toBeUndefined()
})

it('shows no error for a refused quote', async () => {
  vi.mocked(api.quoteOrder).mockRejectedValue(refusal('unpaid_order_exists'))
  const { quote, problem } = await filledIn()
  expect([quote.value, problem.value]).toEqual([undefined, undefined])
})

it('requests no quote after the order was sent', async () => {
  const { submit } = open()
  fillIn()
  await vi.advanceTimersByTimeAsync(100)
  await submit()
  await settle()
  expect(api.quoteOrder).not.toHaveBeenCalled()
})

it('orders both directions at once, at the price shown', async () => {
  useDraftStore().chooseInbound(journeyOf('2-20261222'), ['second'])
  await (await filledIn()).submit()
  expect(calls().map(([{ legs, quote }]) => [legs.map((leg) => leg.departure_id), quote])).toEqual([[['1-20261220', '2-20261222'], 'q1']])
})

it('preselects standing for a class that was selected as such', async () => {
  useDraftStore().choose(journeyOf('1-20261220', { ...second, available: 0, standing: 5 }), ['second'])
  await (await filledIn()).submit()
  expect(calls()[0]?.[0].legs[0]?.standing).toBe('if_no_seat')
})

it('asks before ordering a standing ticket in a class that has sold out meanwhile', async () => {
  useDraftStore().chooseInbound(journeyOf('2-20261222', { ...second, standing: 5 }), ['second'])
  const { submit, legs, selectFallback } = await filledIn()
  sendAvailability({ data: JSON.stringify({ ...sampleLeg(), classes: [{ class: 'second', available: 0 }] }) })
  await submit()
  expect(calls()).toEqual([])
  selectFallback(legs.value[1]!, 'standing')
  await submit()
  expect(calls()[0]?.[0].legs.map(({ standing }) => standing)).toEqual([undefined, 'if_no_seat'])
})

it('renews an expired quote by itself, but stops at a new price', async () => {
  const { submit, problem } = await filledIn()
  vi.mocked(api.createOrder).mockRejectedValueOnce(refusal('quote_expired')).mockRejectedValueOnce(refusal('quote_expired'))
  vi.mocked(api.quoteOrder).mockResolvedValueOnce(quoteOf('q2', 600)).mockResolvedValueOnce(quoteOf('q3', 600))
  await submit()
  expect(problem.value?.code).toBe('quote_expired')
  await submit()
  expect(calls().map(([{ quote }]) => quote)).toEqual(['q1', 'q2', 'q3'])
  expect(placed).toHaveBeenCalledOnce()
})

it('prices and orders without a refused promo code', async () => {
  const { submit, quote, promoCode, promoProblem } = await filledIn()
  vi.mocked(api.quoteOrder).mockRejectedValueOnce(refusal('unknown_promo_code', 'promo_code', 422))
  promoCode.value = 'NOPE'
  await settle()
  expect([promoProblem.value, quote.value?.total]).toEqual(['unknown_promo_code', yuan(553)])
  await submit()
  expect(calls()[0]?.[0].promo_code).toBeUndefined()
})

it.each([new ApiError(networkProblem), refusal('outcome_unknown', undefined, 503)])('repeats the same request after %s', async (lost) => {
  vi.mocked(api.createOrder).mockRejectedValueOnce(lost)
  const { submit, unconfirmed } = await filledIn()
  await submit()
  expect(unconfirmed.value).toBe(true)
  await vi.advanceTimersByTimeAsync(10_000)
  expect(calls()).toEqual([calls()[0], calls()[0]])
  expect(placed).toHaveBeenCalledOnce()
  expect(JSON.stringify({ ...sessionStorage })).not.toContain('Li Hua')
})

it('brings the form back when the request is refused after a reload', async () => {
  vi.mocked(api.createOrder).mockRejectedValueOnce(new ApiError(networkProblem)).mockRejectedValueOnce(refusal('sold_out'))
  await (await filledIn()).submit()
  const { unconfirmed, problem } = reload()
  await settle()
  expect(calls()).toEqual([calls()[0], calls()[0]])
  expect([unconfirmed.value, problem.value?.code, useDraftStore().passengers[0]?.name]).toEqual([false, 'sold_out', 'Li Hua'])
})

it('does not repeat a request for a train that is no longer selected', async () => {
  vi.mocked(api.createOrder).mockRejectedValueOnce(new ApiError(networkProblem))
  await (await filledIn()).submit()
  useDraftStore().choose(journeyOf('3-20261220'), ['second'])
  reload()
  await vi.advanceTimersByTimeAsync(10_000)
  expect(calls()).toHaveLength(1)
})

it.each([refusal('unauthenticated', undefined, 401), refusal('admission_invalid', undefined, 403), refusal('challenge_required', undefined, 403)])(
  'keeps the key and the quote when a repeat meets %s',
  async (early) => {
    vi.mocked(api.createOrder).mockRejectedValueOnce(new ApiError(networkProblem)).mockRejectedValueOnce(early)
    const { submit, quote } = await filledIn()
    vi.mocked(api.quoteOrder).mockResolvedValue(quoteOf('q2'))
    await submit()
    await vi.advanceTimersByTimeAsync(10_000)
    expect(quote.value?.quote).toBe('q2')
    await submit()
    expect(calls()).toEqual([calls()[0], calls()[0], calls()[0]])
  },
)

it('does not repeat a request under another account', async () => {
  vi.mocked(api.createOrder).mockRejectedValueOnce(new ApiError(networkProblem))
  const { submit, unconfirmed } = await filledIn()
  await submit()
  await useSessionStore().signIn({ username: 'demo2', password: 'demo-password' })
  await vi.advanceTimersByTimeAsync(10_000)
  expect([calls().length, unconfirmed.value]).toEqual([1, false])
})

it.each([['RESERVED', 1], ['TICKETED', 0]] as const)('on coming back, opens an order that is %s %i times', async (status, times) => {
  vi.mocked(api.createOrder).mockRejectedValueOnce(new ApiError(networkProblem))
  vi.spyOn(api, 'order').mockResolvedValue({ ...sampleOrder(), status })
  await (await filledIn()).submit()
  const { pending } = reload()
  await settle()
  expect(placed).toHaveBeenCalledTimes(times)
  expect(pending.value).toBe(times === 1)
})

const stored = (): string => JSON.stringify({ ...sessionStorage })
const unpaid = sampleOrder({ status: 'RESERVED', tickets: [sampleTicket(1, { departure_id: '1-20261220' })] })

it('keeps the form over a reload, until signing out', async () => {
  const before = await filledIn()
  before.promoCode.value = 'SPRING'
  before.selectSeats(before.legs.value[0]!, [{ coach: '02', seat: '1A' }])
  const { promoCode, legs } = reload()
  expect([useDraftStore().passengers[0]?.name, promoCode.value, legs.value[0]?.seats]).toEqual(['Li Hua', 'SPRING', [{ coach: '02', seat: '1A' }]])
  vi.spyOn(api, 'signOut').mockResolvedValue(undefined)
  await useSessionStore().signOut()
  expect([stored(), useDraftStore().passengers[0]?.name]).toEqual(['{}', ''])
})

it('keeps typed passengers when the party of the search changes', () => {
  const draft = useDraftStore()
  draft.setParty({ kinds: ['adult', lapInfant] })
  draft.passengers = draft.passengers.map((who, index) => ({ ...who, name: `P${index}` }))
  draft.setParty({ kinds: ['adult', 'adult', 'child'] })
  expect(draft.passengers.map(({ name, type }) => `${type} ${name}`)).toEqual(['adult P0', 'adult ', 'child P1'])
  expect(draft.seatsNeeded).toBe(3)
})

it('gives a typed adult the type, the extras and the promo code of a new search', () => {
  const draft = useDraftStore()
  draft.passengers = [{ ...draft.passengers[0]!, name: 'P0', type: 'adult' }]
  draft.setParty({ kinds: ['senior'], extras: [{ bicycle: 1 }], promoCode: 'SPRING' })
  expect(draft.passengers).toMatchObject([{ name: 'P0', type: 'senior', extraCounts: { 0: { bicycle: 1 }, 1: { bicycle: 1 } } }])
  expect([draft.promoCode, draft.isSearchedParty]).toEqual(['SPRING', true])
  draft.setParty({ kinds: ['senior'] })
  expect([draft.promoCode, draft.passengers[0]?.extraCounts?.[0]]).toEqual(['', {}])
})

it('drops the extras of an abandoned booking for other places, but not for another train', () => {
  const draft = useDraftStore()
  const extrasAfter = (journey: ReturnType<typeof journeyOf>) => (draft.choose(journey, ['second']), draft.passengers[0]?.extraCounts?.[0])
  extrasAfter(journeyOf('first'))
  draft.passengers = [{ ...draft.passengers[0]!, extraCounts: { 0: { bicycle: 1 } } }]
  expect(extrasAfter(journeyOf('later'))).toEqual({ bicycle: 1 })
  expect(extrasAfter({ ...journeyOf('back'), legs: [sampleLeg({ from: sampleLeg().to })] })).toEqual({})
})

function expireSession(): void {
  localStorage.removeItem('chepiao.session')
  dispatchEvent(new StorageEvent('storage', { key: 'chepiao.session' }))
}

it('asks to sign in again when the session has expired, even where guests can buy', async () => {
  useSettingsStore().settings = { guest_checkout: true } as Settings
  const { submit, needsSignIn } = await filledIn()
  vi.mocked(api.createOrder).mockImplementationOnce(() => (expireSession(), Promise.reject(refusal('unauthenticated', undefined, 401))))
  await submit()
  expect([needsSignIn.value, useDraftStore().passengers[0]?.name]).toEqual([true, 'Li Hua'])
})

it('renews an expired guest without asking', async () => {
  expireSession()
  useSettingsStore().settings = { guest_checkout: true } as Settings
  useGuestStore().email = 'li@example.org'
  vi.spyOn(guestApi, 'begin').mockResolvedValue({ token: 'g', expires_at: '2099-01-01T00:00:00Z', ordering_ends_at: '2099-01-01T00:00:00Z' })
  vi.mocked(api.createOrder).mockImplementationOnce(() => (useGuestStore().setCheckout(undefined), Promise.reject(refusal('unauthenticated', undefined, 401))))
  await (await filledIn()).submit()
  expect(guestApi.begin).toHaveBeenCalledTimes(2)
  expect(placed).toHaveBeenCalledOnce()
})

async function backFromPayment() {
  vi.mocked(api.createOrder).mockResolvedValue(unpaid)
  vi.spyOn(api, 'order').mockResolvedValue(unpaid)
  await (await filledIn()).submit()
  const checkout = reload()
  await settle()
  return checkout
}

it('resumes its own hold of the last seat, and forgets the form once that is paid', async () => {
  const { submit, price } = await backFromPayment()
  sendAvailability({ data: JSON.stringify({ ...sampleLeg(), classes: [{ class: 'second', available: 0 }] }) })
  expect(price.value?.total).toEqual(unpaid.total)
  await submit()
  expect([calls().length, placed.mock.calls.length]).toEqual([1, 2])
  expect(stored()).toContain('Li Hua')
  vi.spyOn(api, 'pay').mockResolvedValue(sampleOrder())
  await useOrderStore().pay(unpaid.order_id, 'key')
  await settle()
  expect(stored()).toBe('{}')
})

it('keeps the last seat on the form while its hold is replaced', async () => {
  const { submit, legs } = await backFromPayment()
  sendAvailability({ data: JSON.stringify({ ...sampleLeg(), classes: [{ class: 'second', available: 0 }] }) })
  fillIn('Zhao Lei')
  for (const call of ['cancel', 'order'] as const) vi.spyOn(api, call).mockResolvedValue({ ...unpaid, status: 'CANCELLED' })
  await submit(unpaid)
  expect([calls()[1]?.[0].passengers[0]?.name, legs.value[0]?.tooFewSeats]).toEqual(['Zhao Lei', false])
})

it('orders again when its hold has expired', async () => {
  const { submit } = await backFromPayment()
  vi.mocked(api.order).mockResolvedValue({ ...unpaid, status: 'EXPIRED' })
  await submit()
  expect(calls()).toHaveLength(2)
})

it.each([[1, true], [2, false]])('after %i of 3 cancellations, offers to replace a hold from another device: %s', async (count, canReplace) => {
  useSettingsStore().settings = { cancellations_per_day: 3, today: '2026-12-17' } as Settings
  const cancelled = sampleOrder({ status: 'CANCELLED' })
  vi.spyOn(api, 'recentOrders').mockResolvedValue([unpaid, ...Array.from({ length: count }, () => cancelled), { ...cancelled, created_at: '2026-12-16T18:00:00+08:00' }])
  vi.mocked(api.createOrder).mockRejectedValueOnce(refusal('unpaid_order_exists'))
  const { submit, conflict } = await filledIn()
  await submit()
  expect(conflict.value).toEqual({ order: unpaid, canReplace })
})

it('offers to replace the hold that was made under a mistyped address', async () => {
  expireSession()
  useSettingsStore().settings = { guest_checkout: true } as Settings
  const guest = useGuestStore()
  guest.addOrders([unpaid.order_id], { token: 'old', expiresAt: '2099-01-01T00:00:00Z', email: 'li@exmaple.org' })
  guest.email = 'li@example.org'
  useDraftStore().placed = { orderId: unpaid.order_id, fingerprint: '', isCurrent: true }
  vi.spyOn(guestApi, 'begin').mockResolvedValue({ token: 'new', expires_at: '2099-01-01T00:00:00Z', ordering_ends_at: '2099-01-01T00:00:00Z' })
  vi.spyOn(api, 'order').mockResolvedValue(unpaid)
  const cancel = vi.spyOn(api, 'cancel').mockResolvedValue({ ...unpaid, status: 'CANCELLED' })
  const { submit, conflict } = await filledIn()
  await submit()
  expect([calls().length, conflict.value]).toEqual([0, { order: unpaid, canReplace: true }])
  await submit(unpaid)
  expect([cancel.mock.calls.length, calls().length]).toEqual([1, 1])
})

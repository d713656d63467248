import { mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it } from 'vitest'
import type { ClassOffer, NewPassenger, OrderQuote } from '@/api/types'
import { useProductStore } from '@/features/product/productStore'
import { sampleCatalog, sampleExtra, sampleProduct, sampleLeg, yuan } from '@/test-samples'
import BookingPrice from './BookingPrice.vue'
import BookingSummary from './BookingSummary.vue'

const offer: ClassOffer = { class: 'second', name: '二等座', name_en: 'Second class', available: 9, price: yuan(100), child_price: yuan(50) }
const adult: NewPassenger = { name: '', document_type: 'passport', document_number: '', type: 'adult' }
const passengers: NewPassenger[] = [adult, { ...adult, type: 'child', on_lap: true }, { ...adult, type: 'child' }]
const props = { legs: [{ leg: sampleLeg(), offer }], passengers }
const part = { from: sampleLeg().from, to: sampleLeg().to, leg: 0, place: 'seat' as const }

beforeEach(() => void setActivePinia(createPinia()))

it('names the passenger type, coach and seat of each fare', () => {
  const legs = [{ leg: sampleLeg(), offer, seats: [{ coach: '02', seat: '1A' }, { coach: '02', seat: '1B' }] }]
  const price = mount(BookingPrice, { props: { ...props, legs } })
  expect(price.findAll('li').map((line) => line.text())).toEqual(['Adult · Coach 02, 1A¥100', 'Infant on lap¥0', 'Child · Coach 02, 1B¥50'])
  expect(price.text()).toContain('Estimated total¥150')
})

it('keeps the total of the results until there is a quote', () => {
  expect(mount(BookingPrice, { props: { ...props, searchedTotal: yuan(135) } }).text()).toContain('Discounts−¥15Estimated total¥135')
})

it('names no seat for a passenger where an extra decides who sits where', () => {
  useProductStore().catalog = sampleCatalog(sampleProduct(sampleExtra().code, 'Wheelchair place', { has_seats: true }))
  const legs = [{ leg: sampleLeg(), offer, seats: [{ coach: '02', seat: '1A' }, { coach: '02', seat: '1B' }] }]
  const expected = (_: number, who: NewPassenger) => ({ extras: who.type === 'adult' ? [sampleExtra()] : [] })
  expect(mount(BookingPrice, { props: { ...props, legs, expected } }).findAll('li')[0]?.text()).toBe('Adult¥100')
})

it('says who will stand', () => {
  const legs = [{ leg: sampleLeg(), offer: { ...offer, available: 1 }, fallback: 'standing' as const }]
  const text = mount(BookingPrice, { props: { ...props, legs } }).text()
  expect(text).toContain('Adult¥100')
  expect(text).toContain('Child · Standing¥50')
})

it('shows what each pays once that is known', () => {
  const prices = [yuan(170), yuan(0), yuan(80)]
  const quote: OrderQuote = {
    quote: 'q', total: yuan(250), valid_until: '', tickets: prices.map((price, passenger) => ({ ...part, passenger, price })),
  }
  const text = mount(BookingPrice, { props: { ...props, quote } }).text()
  expect(text).toContain('Adult¥170')
  expect(text).toContain('Child¥80')
  expect(text).toContain('Total¥250')
  expect(text).not.toContain('Estimate')
})

it('counts the fares of a group, and its lines add up to the quote', () => {
  const ticket = { ...part, price: yuan(85), product: { code: 'flex', name: '', name_en: 'Flex' }, discounts: [{ kind: 'group' as const, amount: yuan(15) }] }
  const tickets = [0, 1, 2, 3, 4, 5].map((passenger) => ({ ...ticket, passenger, ...(passenger < 2 && { price: yuan(94), extras: [sampleExtra()] }) }))
  const price = mount(BookingPrice, { props: { ...props, passengers: tickets.map(() => adult), quote: { total: yuan(528), tickets } } })
  expect(price.findAll('li').map((line) => line.text())).toEqual(['6 × Adult · Flex¥600', '2 × Bicycle¥18'])
  expect(price.text()).toContain('Group discount−¥90Total¥528')
  expect(price.text()).toContain('the others may lose their discount')
})

it('keeps the amounts of the lines with a promo code', () => {
  const quote = { total: yuan(90), promo_code: 'TEN', discount: yuan(10), tickets: [{ ...part, passenger: 0, price: yuan(90) }] }
  expect(mount(BookingPrice, { props: { ...props, passengers: [adult], quote } }).text()).toContain('Adult¥90Promo code TEN: these prices include ¥10 offTotal¥90')
})

it.each([[true, 'Continue'], [false, 'Continue to payment']])('announces a payment unless the order is free: %s', (isFree, action) => {
  expect(mount(BookingSummary, { props: { isFree, pending: false, problem: undefined, waitlist: false } }).get('button').text()).toBe(action)
})

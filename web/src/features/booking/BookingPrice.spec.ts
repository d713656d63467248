import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import type { ClassOffer, OrderQuote } from '@/api/types'
import { sampleLeg, yuan } from '@/test-samples'
import BookingPrice from './BookingPrice.vue'

const offer: ClassOffer = { class: 'second', name: '二等座', name_en: 'Second class', available: 9, price: yuan(100) }
const props = { legs: [{ leg: sampleLeg(), offer }], passengers: 3 }
const part = { from: sampleLeg().from, to: sampleLeg().to, leg: 0, place: 'seat' as const }

it('estimates at adult fares', () => {
  const text = mount(BookingPrice, { props }).text()
  expect(text).toContain('¥100 × 3')
  expect(text).toContain('Estimated total¥300')
})

it('says how many will stand', () => {
  const legs = [{ leg: sampleLeg(), offer: { ...offer, available: 1 }, fallback: 'standing' as const }]
  const text = mount(BookingPrice, { props: { ...props, legs } }).text()
  expect(text).toContain('Second class¥100 × 1')
  expect(text).toContain('Standing¥100 × 2')
})

it('shows what each pays once that is known', () => {
  const prices = [yuan(100), yuan(50), yuan(100)]
  const quote: OrderQuote = {
    quote: 'q', total: yuan(250), valid_until: '', tickets: prices.map((price, passenger) => ({ ...part, passenger, price })),
  }
  const text = mount(BookingPrice, { props: { ...props, quote } }).text()
  expect(text).toContain('¥100 × 2')
  expect(text).toContain('¥50 × 1')
  expect(text).toContain('Total¥250')
  expect(text).not.toContain('Estimate')
})

import { mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { expect, it } from 'vitest'
import type { ClassOffer, ExtraOffer } from '@/api/types'
import { lapInfant } from '@/features/passenger/passengerKind'
import { sampleCatalog, sampleExtra, sampleFares, sampleProduct, yuan } from '@/test-samples'
import ExtrasPicker from './ExtrasPicker.vue'
import { atLowestFare } from './fareChoice'
import FarePicker from './FarePicker.vue'
import { useProductStore } from './productStore'
import { extrasOfJourney } from './rideExtras'

const products = [sampleProduct('saver', 'Saver'), sampleProduct('flex', '<b>Flex</b>', { passenger_types: ['adult'] })]

it('compares the fares, and closes those that the party cannot have', () => {
  const picker = mount(FarePicker, { props: { modelValue: 'standard', offers: sampleFares, products, passengers: 3, passengerTypes: ['adult', 'senior'] } })
  const [saver, standard, flex] = picker.findAll('label')
  expect(saver!.text()).toMatch(/Saver¥60.*No refund.*Changes for a fee.*2 left at this price/s)
  expect(standard!.text()).toContain('Standard¥100')
  expect(flex!.text()).toMatch(/<b>Flex<\/b>.*Free refund.*Not for these passengers/s)
  expect(picker.findAll('input').map(({ element }) => element.disabled)).toEqual([true, false, true])
})

it('prices a class at the lowest fare that the whole party can get', () => {
  setActivePinia(createPinia())
  const offer: ClassOffer = { class: 'seat', name: '', name_en: '', available: 9, price: yuan(100), products: sampleFares }
  expect([2, 3].map((passengers) => atLowestFare(offer, { passengers }).price)).toEqual([yuan(60), yuan(100)])
  expect(atLowestFare({ ...offer, available: 0 }, { passengers: 1 }).price).toEqual(yuan(100))
  useProductStore().catalog = sampleCatalog(sampleProduct('saver', 'Saver', { passenger_types: ['senior'] }))
  expect([['adult'], ['senior', lapInfant]].map((kinds) => atLowestFare(offer, { passengers: 1, kinds }).price)).toEqual([yuan(100), yuan(60)])
})

it('offers a passenger the places that the rest of the party has left', async () => {
  const offers: ExtraOffer[] = [
    sampleExtra({ available: 1 }),
    sampleExtra({ code: 'constructor', name_en: 'Bag', per_ticket_max: 3, available: 2 }),
    sampleExtra({ code: 'seat', category: 'seat_choice' }),
    sampleExtra({ code: 'toy', passenger_types: ['child'] }),
  ]
  const picker = mount(ExtrasPicker, { props: { modelValue: {}, offers, passengerType: 'adult', label: 'Extras', taken: { bicycle: 1 } } })
  expect(picker.findAll('label').map((row) => row.text())).toEqual([expect.stringContaining('Fully booked'), expect.stringContaining('2 places left')])
  expect(picker.get('input').element.disabled).toBe(true)
  expect(picker.findAll('option').map((option) => option.text())).toEqual(['0', '1', '2'])
  await picker.get('select').setValue('2')
  expect(picker.emitted('update:modelValue')).toEqual([[{ constructor: 2 }]])
})

it('offers for a journey only what all its trains have, at the price of all', () => {
  const offers = extrasOfJourney([[sampleExtra({ available: 4 }), sampleExtra({ code: 'pet' })], [sampleExtra({ available: 1 })]])
  expect(offers).toMatchObject([{ code: 'bicycle', available: 1, price: yuan(18) }])
})

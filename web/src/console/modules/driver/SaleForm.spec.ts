import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import PromoCodeField from '@/features/promo/PromoCodeField.vue'
import { signInWith } from '@/test-access'
import { sampleCatalog, sampleProduct, yuan } from '@/test-samples'
import { counterApi } from '../counter/api'
import type { DriverDeparture } from '../gate/api'
import { driverApi } from './api'
import SaleForm from './SaleForm.vue'

const named = (code: string) => ({ code, name: code, name_en: code })

it('quotes a fare, a promo code and a lap infant', async () => {
  await signInWith('sellOnBoard')
  vi.spyOn(counterApi, 'products').mockResolvedValue(sampleCatalog(sampleProduct('flex', 'Flex')))
  vi.spyOn(counterApi, 'extras').mockResolvedValue([])
  vi.spyOn(counterApi, 'terms').mockResolvedValue({ tenders: [] } as unknown as Awaited<ReturnType<typeof counterApi.terms>>)
  const quote = vi.spyOn(driverApi, 'quote').mockResolvedValue({ total: yuan(9), passes: [] })
  const stops = ['A', 'B'].map((code) => ({ station: named(code), boards: true, alights: true }))
  const run = { departure_id: '1', stops, classes: [named('seat')], passenger_types: [named('adult')] } as DriverDeparture
  const form = mount(SaleForm, { props: { run, stopIndex: 0, pending: false } })
  await flushPromises()
  await form.get('[aria-label="One more: Infant on lap"]').trigger('click')
  await form.findAll('select').at(-1)!.setValue('flex')
  await form.getComponent(PromoCodeField).setValue('SPRING')
  await flushPromises()
  expect(quote.mock.lastCall?.[1]).toMatchObject({ product: 'flex', promo_code: 'SPRING', passengers: [{ type: 'adult' }, { type: 'child', on_lap: true }] })
})

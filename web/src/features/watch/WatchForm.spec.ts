import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { ApiError } from '@/api/problem'
import type { Settings } from '@/api/types'
import PassengerSection from '@/features/passenger/PassengerSection.vue'
import { useProductStore } from '@/features/product/productStore'
import PromoCodeField from '@/features/promo/PromoCodeField.vue'
import StationBox from '@/features/station/StationBox.vue'
import { useSettingsStore } from '@/stores/settings'
import { signInWith } from '@/test-access'
import { sampleCatalog, sampleLeg, sampleOrder, samplePass, sampleProduct, sampleWatchJob, yuan } from '@/test-samples'
import { useWatchDraftStore } from './watchDraft'
import WatchForm from './WatchForm.vue'

beforeEach(() => {
  sessionStorage.clear()
  setActivePinia(createPinia())
  const settings = { place_classes: [{ class: 'second', zh: '二等座', en: 'Second class' }], first_date: '2026-12-17', last_date: '2026-12-31', today: '2026-12-17' }
  useSettingsStore().settings = settings as unknown as Settings
})

it('names the criterion that no train meets', async () => {
  vi.spyOn(api, 'addWatchJob').mockRejectedValue(new ApiError({ code: 'not_served', status: 409, text: { zh: '不办理', en: 'Not served' }, field: 'leaves_from' }))
  const form = mount(WatchForm, { global: { stubs: { StationBox: true, PassengerSection: true, DateField: true } } })
  for (const box of form.findAllComponents(StationBox)) box.vm.$emit('update:modelValue', { code: 'VNP' })
  form.findComponent(PassengerSection).vm.$emit('update:modelValue', [{ name: 'Li Na', document_type: 'passport', document_number: 'E1234567', type: 'adult' }])
  await form.find('input[value=second]').setValue(true)
  await form.trigger('submit')
  await flushPromises()
  expect(form.text()).toContain('No matching train leaves between these times')
})

it.each([[['balance'], true], [['alipay', 'balance'], false]] as const)('says beforehand whether %j leaves only the counter', (methods, isSaid) => {
  useSettingsStore().settings!.payment_methods = [...methods]
  const form = mount(WatchForm, { global: { stubs: { StationBox: true, PassengerSection: true, DateField: true } } })
  expect(/online payment/i.test(form.text())).toBe(isSaid)
})

it('says what else will do', async () => {
  const add = vi.spyOn(api, 'addWatchJob').mockResolvedValue(sampleWatchJob())
  const form = mount(WatchForm, { global: { stubs: { StationBox: true, PassengerSection: true, DateField: true } } })
  const [from, to] = form.findAllComponents(StationBox)
  from!.vm.$emit('update:modelValue', { code: 'VNP' })
  to!.vm.$emit('update:modelValue', { code: 'AOH' })
  await form.findAll('button').find((each) => each.text() === '+ Add another route')!.trigger('click')
  const [, , from2, to2] = form.findAllComponents(StationBox)
  from2!.vm.$emit('update:modelValue', { code: 'TJP' })
  to2!.vm.$emit('update:modelValue', { code: 'NKH' })
  const traveller = { name: 'Li Na', document_type: 'passport', document_number: 'E1234567', type: 'adult' }
  form.findComponent(PassengerSection).vm.$emit('update:modelValue', [traveller])
  const field = (label: string) => form.findAll('label').find((each) => each.text() === label)!
  await form.find('input[value=second]').setValue(true)
  for (const label of ['Allow a change of seat on the way', 'Allow a ticket for a few extra stops', 'Allow one change of train', 'Join the waitlist if sold out (once you pay the deposit, we book nothing else)']) {
    await field(label).find('input').setValue(true)
  }
  await form.find(`#${field('Group (optional)').attributes('for')}`).setValue(' spring ')
  await form.trigger('submit')
  await flushPromises()
  const ways = [{ from: 'VNP', to: 'AOH' }, { from: 'TJP', to: 'NKH' }]
  expect(add).toHaveBeenCalledWith(expect.objectContaining({ ways, relay: true, longer: true, changes: true, waitlist: true, group: 'spring' }), expect.any(String))
})

function filledForm() {
  const seat = { class: 'second', name: '', name_en: '', available: 0, price: yuan(100) }
  useWatchDraftStore().openFor(sampleLeg(), [seat], [{ name: 'Li Na', document_type: 'passport', document_number: 'E1234567', type: 'adult' }])
  return mount(WatchForm, { global: { stubs: { StationBox: true, PassengerSection: true, DateField: true } } })
}

it('asks for extras, also on the waitlist', async () => {
  const add = vi.spyOn(api, 'addWatchJob').mockResolvedValue(sampleWatchJob())
  useProductStore().catalog = sampleCatalog(
    sampleProduct('pet', 'Pet', { kind: 'extra', category: 'pet', percent: 25, amount: yuan(2) }),
    sampleProduct('seat', 'Seat', { kind: 'extra', category: 'seat_choice' }),
  )
  const form = filledForm()
  const waitlist = form.findAll('label').find((each) => each.text().startsWith('Join the waitlist'))!.get('input')
  await waitlist.setValue(true)
  const extras = form.get('[aria-label="Extras for Li Na"]')
  expect(extras.text()).toBe('Pet · 25% of the adult fare + ¥2')
  await extras.get('input').setValue(true)
  await form.trigger('submit')
  expect(add.mock.lastCall?.[0]).toMatchObject({ waitlist: true, passengers: [{ extras: [{ code: 'pet', quantity: 1 }] }] })
})

it('uses a pass only when asked to', async () => {
  await signInWith()
  const add = vi.spyOn(api, 'addWatchJob').mockResolvedValue(sampleWatchJob())
  const holder = { name: 'Li Na', document_type: 'passport', document_number: 'E1****67', type: 'adult' } as const
  vi.spyOn(api, 'passes').mockResolvedValue([sampleOrder({ order_id: 'pass', card: samplePass({ holder }) })])
  const form = filledForm()
  await flushPromises()
  for (const isUsed of [false, true]) {
    await form.get('[value=pass]').setValue(isUsed)
    await form.trigger('submit')
    await flushPromises()
  }
  expect(add.mock.calls.map(([job]) => job.passengers[0]?.pass_id)).toEqual([undefined, 'pass'])
})

it('does not show the refusal of one promo code at the next', async () => {
  vi.spyOn(api, 'addWatchJob').mockRejectedValue(new ApiError({ code: 'unknown_promo_code', status: 422, text: undefined, field: 'promo_code' }))
  const form = filledForm()
  const field = form.findComponent(PromoCodeField)
  await field.setValue('SPRNG')
  await form.trigger('submit')
  await flushPromises()
  expect(field.props('problem')).toBe('unknown_promo_code')
  await field.setValue('SPRING')
  expect(field.props('problem')).toBeUndefined()
})

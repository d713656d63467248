import { expect, it, vi } from 'vitest'
import { h } from 'vue'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { sampleOrder, yuan } from '@/test-samples'
import { counterApi } from '../counter/api'
import TenderForm from '../counter/TenderForm.vue'
import { billingApi } from './api'

it('takes no cash while an account is chosen', async () => {
  await signInWith('listChargeableAccounts', 'chargeBillingAccount')
  vi.spyOn(billingApi, 'chargeable').mockResolvedValue([{ number: '123456', name: 'School' }])
  const charge = vi.spyOn(billingApi, 'charge').mockResolvedValue(sampleOrder())
  const pay = vi.spyOn(counterApi, 'pay')
  const { view, submit } = await mountPage({ render: () => h(TenderForm, { order: sampleOrder({ status: 'RESERVED', due: yuan(553) }) }) })
  await view.get('form').trigger('keydown', { key: 'F1' })
  await view.get('select').setValue('123456')
  expect(view.text()).not.toContain('Take cash')
  await submit({})
  expect(charge).toHaveBeenCalledWith('abc', '123456')
  expect(pay).not.toHaveBeenCalled()
})

import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { expect, it, onTestFinished, vi } from 'vitest'
import { api } from '@/api/endpoints'
import type { Settings } from '@/api/types'
import { operatorInChina } from '@/i18n'
import { useSettingsStore } from '@/stores/settings'
import { yuan } from '@/test-samples'
import InvoiceDialog from './InvoiceDialog.vue'
import { saveFile } from './saveFile'

vi.mock('./saveFile')

type Invoices = Awaited<ReturnType<typeof api.invoices>>

const invoice = { number: '2026-000012', kind: 'invoice', buyer: 'A Ltd', address: '1 Elm Road', country: 'AT', tax_number: '91X', date: '2026-12-17', corrects: null, total: yuan(553), tax: yuan(0), order_id: 'abc' } as const
const all: Invoices = { invoices: [invoice], can_request: true }
const content = new Blob(['%PDF'])

async function opened(known: Invoices = { invoices: [], can_request: true }) {
  setActivePinia(createPinia())
  useSettingsStore().settings = { country: 'FR' } as Settings
  vi.spyOn(api, 'invoices').mockResolvedValue(known)
  vi.spyOn(api, 'invoicesPdf').mockResolvedValue(content)
  const view = mount(InvoiceDialog, { props: { bookingId: 'abc', reference: 'K7QM2XPD' } })
  await flushPromises()
  return view
}

it('makes the invoice out to whoever was typed and saves it', async () => {
  const made = vi.spyOn(api, 'makeOutInvoice').mockResolvedValue(all)
  const view = await opened()
  const [name, address, taxNumber] = view.findAll('input')
  expect(view.find('[type="submit"]').attributes('disabled')).toBeDefined()
  expect(view.find('select').element.value).toBe('FR')
  await name?.setValue(' A Ltd ')
  await address?.setValue('1 Elm Road ')
  await taxNumber?.setValue('91 x')
  await view.find('select').setValue('DE')
  await view.find('form').trigger('submit')
  await flushPromises()
  expect(made).toHaveBeenCalledWith('abc', { name: 'A Ltd', language: 'en', address: '1 Elm Road', country: 'DE', tax_number: '91X' })
  expect(saveFile).toHaveBeenCalledWith(content, '2026-000012.pdf')
  expect(view.emitted('close')).toHaveLength(1)
})

it('knows the buyer of before', async () => {
  const view = await opened(all)
  expect(view.findAll('input').map(({ element }) => element.value)).toEqual(['A Ltd', '1 Elm Road', '91X'])
  expect(view.find('select').element.value).toBe('AT')
})

it('still has the credit note when nothing is left to invoice', async () => {
  const view = await opened({ invoices: [invoice, { ...invoice, number: '2026-000013', kind: 'credit_note' }], can_request: false })
  expect(view.find('form').exists()).toBe(false)
  await view.find('[aria-label="2026-000013 PDF"]').trigger('click')
  expect(api.invoicesPdf).toHaveBeenLastCalledWith('abc', '2026-000013')
})

it('calls it a receipt in China, and says where to get a tax invoice', async () => {
  expect((await opened(all)).text()).not.toMatch(/receipt|fapiao/i)
  operatorInChina.value = true
  onTestFinished(() => void (operatorInChina.value = false))
  const text = (await opened(all)).text()
  expect(text).toMatch(/Receipt 2026-000012.*Download receipt/)
  expect(text).toMatch(/not a Chinese tax invoice \(fapiao\)\. To get one, contact .* K7QM2XPD/)
  expect(text.replace('tax invoice', '')).not.toMatch(/invoice/i)
})

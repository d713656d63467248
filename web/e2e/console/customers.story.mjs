// Staff find a customer by a traveller's name, then export, disable, enable and erase the account.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { apiClient, demoPassword, signInToApi } from './harness.mjs'

export const variants = ['en-phone', 'zh-desktop']

async function customerWithTicket(url) {
  await apiClient(url)('POST', '/accounts', { username: 'maria', password: demoPassword, email: 'maria@example.org' })
  const { api } = await signInToApi(url, 'maria')
  await api('PUT', '/me/phone', { phone: '+351 912 345 678' })
  const { last_date } = await api('GET', '/settings')
  const date = new Date(Date.parse(last_date) - 2 * 86_400_000).toISOString().slice(0, 10)
  const [{ legs }] = (await api('GET', `/journeys?from=VNP&to=AOH&date=${date}`)).journeys
  const order = await api('POST', '/orders', {
    legs: [{ departure_id: legs[0].departure_id, from: 'VNP', to: 'AOH', class: 'second' }],
    passengers: [{ name: 'María Núñez', document_type: 'passport', document_number: 'PAB123456', type: 'adult' }],
  })
  return api('POST', `/orders/${order.order_id}/payments`, { method: 'sandbox' })
}

export default async function ({ open, step, t, server }) {
  const order = await customerWithTicket(server.url)
  const staff = await open({ username: 'staff' })
  const { page, button, field } = staff
  const dialog = page.getByRole('dialog').or(page.getByRole('alertdialog'))
  const downloadOf = async (locator) => readFileSync(await (await Promise.all([page.waitForEvent('download'), locator.click()]))[0].path(), 'utf8')
  const search = async (text) => {
    await field(t('c.customers.searchLabel')).fill(text)
    await page.keyboard.press('Enter')
  }

  await step('lists and exports customers', async () => {
    await staff.goto('/customers')
    await page.getByRole('link', { name: 'maria' }).waitFor()
    await staff.inspect('list')
    await button(t('c.ui.export')).click()
    assert.match(await downloadOf(page.getByRole('menuitem', { name: 'CSV' })), /maria@example\.org/)
  })
  await step('finds her by name, which stays out of the address', async () => {
    await search('NUNEZ/MARIA')
    await page.getByRole('table', { name: t('c.customers.results') }).waitFor()
    assert.equal(new URL(page.url()).search, '')
    await staff.inspect('search')
    await page.getByRole('link', { name: 'maria' }).click()
    await page.getByText('PA*****56').waitFor()
    await page.getByRole('link', { name: order.reference }).waitFor()
    assert.match(await downloadOf(button(t('c.customers.exportData'))), /PAB123456/)
  })
  await step('changes her balance', async () => {
    await button(t('c.customers.balance.change')).click()
    await field(t('c.customers.balance.next')).fill('120.5')
    await button(t('c.ui.save'), dialog).click()
    await dialog.waitFor({ state: 'detached' })
    assert.equal((await staff.api('GET', '/admin/balances/maria')).balance.amount, 12_050)
  })
  await step('disables and enables her', async () => {
    await button(t('c.customers.disable.action')).click()
    await button(t('c.customers.disable.action'), dialog).click()
    await dialog.waitFor({ state: 'detached' })
    await assert.rejects(signInToApi(server.url, 'maria'), /account_disabled/)
    await staff.inspect('customer')
    await button(t('c.customers.enable.action')).click()
    await button(t('c.customers.disable.action')).waitFor()
  })
  await step('erases her once no trip is ahead', async () => {
    await button(t('c.customers.erase.action')).click()
    await button(t('c.customers.erase.action'), dialog).click()
    await dialog.getByText(t('c.customers.erase.openOrders')).waitFor()
    assert.match(await dialog.innerText(), /120\.50/)
    await staff.inspect('erase')
    await (await signInToApi(server.url, 'maria')).api('POST', `/orders/${order.order_id}/refunds`, {})
    await button(t('c.customers.erase.action'), dialog).click()
    await search('maria nunez')
    await page.getByText(t('c.customers.noResults')).waitFor()
  })
}

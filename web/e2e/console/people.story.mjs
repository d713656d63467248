// Staff write to a departure's passengers, find a guest by surname, correct her name and address, and export her tickets.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { day } from '../../../test/drill/client.mjs'
import { Inbox } from '../../../test/drill/guest-mail.mjs'
import { apiClient, signInToApi } from './harness.mjs'
import { correct, openOrderOf, writeToPassengers } from './people.steps.mjs'

const inbox = await new Inbox().start()
export const server = { feed: fileURLToPath(new URL('../../../demo/coach', import.meta.url)), flags: inbox.flags() }

async function returnTrip(api, name) {
  const leg = async (from, to, days) => {
    const [{ legs, classes }] = (await api('GET', `/journeys?from=${from}&to=${to}&date=${day(days)}`)).journeys
    return { departure_id: legs[0].departure_id, from, to, class: classes[0].class }
  }
  return { legs: [await leg('MUC', 'SZG', 3), await leg('SZG', 'MUC', 5)], passengers: [{ name }] }
}

async function buyReturn(api, name) {
  const held = await api('POST', '/orders', await returnTrip(api, name))
  return api('POST', `/orders/${held.order_id}/payments`, { method: 'sandbox' })
}

export default async function ({ open, step, t, server: { url } }) {
  const staff = await open({ username: 'staff' })
  const { page } = staff
  const [wrong, right] = ['gerta', 'greta'].map((name) => `${name}.${staff.language}@example.org`)
  const anyone = apiClient(url)
  const { token } = await anyone('POST', '/guest-sessions', { email: wrong, language: 'de' })
  const order = await buyReturn(apiClient(url, token), 'Gerta Müller')
  await buyReturn((await signInToApi(url, 'demo')).api, 'Tom Baker') // with an unverified address, which is reached
  const phone = '+4915123456789'
  const walkIn = await staff.api('POST', '/admin/counter/orders', { ...(await returnTrip(anyone, 'Ida Brandt')), phone })
  await staff.api('POST', `/admin/orders/${walkIn.order_id}/payments`, { method: 'counter' })
  const confirmation = await inbox.email(wrong, 1)

  await step('a message is previewed, and arrives as text in a German email', async () => {
    await staff.goto(`/departures/${order.legs[0].departure_id}`)
    const preview = await writeToPassengers(staff, 'Abfahrt heute an Steig <4>.\nToday we leave from bay 4.')
    assert.deepEqual(preview.match(/^\w{8} · \S+/gm), [`${walkIn.reference} · ${phone}`])
    const email = await inbox.email(wrong, 2)
    assert.match(email.subject, /Mitteilung zu Ihrer Reise/)
    assert.match(email.html, /Steig &lt;4&gt;/)
  })

  await step('the dialogs that cancel or retime say whom to call', async () => {
    for (const action of ['change.cancel.title', 'reschedule.shift.title']) {
      await staff.button(t('c.departures.more'), page.getByRole('main')).click()
      await page.getByRole('menuitem', { name: t(`c.departures.${action}`) }).click()
      await page.getByRole('dialog').getByRole('link', { name: phone }).waitFor()
      await staff.inspect(`unreachable-${action.split('.')[1]}`)
      await page.keyboard.press('Escape')
    }
  })

  await step('the corrected address gets tickets with the corrected name, and the old link ends', async () => {
    await staff.goto('/orders')
    await openOrderOf(staff, 'mueller', order.reference)
    await correct(staff, 'name', 'Greta Möller')
    await correct(staff, 'email', right)
    await page.getByText('Steig <4>').waitFor()
    await staff.inspect('order')
    const email = await inbox.email(right, 1)
    assert.match(email.text, /Greta Möller/)
    assert.match(execFileSync('pdftotext', ['-', '-'], { input: email.files[`${order.reference}.pdf`], encoding: 'utf8' }), /Greta Möller/)
    await anyone('POST', '/guest-orders', { token: email.token })
    await assert.rejects(anyone('POST', '/guest-orders', { token: confirmation.token }), /guest_link_invalid/)
  })

  await step('a cancelled departure goes on showing whom to call', async () => {
    const [, back] = walkIn.legs
    await staff.api('POST', `/admin/departures/${back.departure_id}/cancel`, { keep_tickets: true })
    await staff.goto(`/departures/${back.departure_id}`)
    await page.getByRole('main').getByRole('link', { name: phone }).waitFor()
    await staff.inspect('cancelled')
  })

  await step('the dashboard leads to that call, which staff mark as made', async () => {
    await staff.goto('/')
    await page.getByRole('main').getByRole('link', { name: t('c.dashboard.attention.passengerCalls') }).first().click()
    const call = page.getByRole('listitem').filter({ hasText: phone })
    await call.waitFor()
    await staff.inspect('calls')
    await staff.button(t('c.departures.calls.mark'), call).click()
    await page.getByText(t('c.departures.calls.empty')).waitFor()
  })

  await step('the list exports its tickets', async () => {
    await staff.goto('/orders?status=TICKETED')
    await staff.inspect('list')
    await staff.button(t('c.ui.export')).click()
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('menuitem', { name: t('c.orders.export.tickets', { format: 'CSV' }) }).click()])
    assert.equal(readFileSync(await file.path(), 'utf8').match(/Greta Möller/g).length, 2)
  })
}

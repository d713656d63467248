// A family's cash booking through a missed connection, a cancellation and a refund, always under its first reference.
import assert from 'node:assert/strict'
import { chooseTrip, enter, focused, openShift, takeCash } from './counter.steps.mjs'

async function sellReturnTrip({ api }) {
  const leg = async (service, from, to, days) => {
    const date = new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10)
    const { journeys } = await api('GET', `/journeys?from=${from}&to=${to}&date=${date}`)
    return { departure_id: journeys.find(({ legs }) => legs[0].service === service).legs[0].departure_id, from, to, class: 'second' }
  }
  const legs = [await leg('G1', 'VNP', 'JGK', 4), await leg('G3', 'JGK', 'NKH', 4), await leg('G6', 'NKH', 'VNP', 7)]
  const passengers = [{ name: 'Eva Berg' }, { name: 'Ola Berg', type: 'child', on_lap: true }].map((who, n) => ({ ...who, document_type: 'passport', document_number: `B100000${n}` }))
  const { order_id } = await api('POST', '/admin/counter/orders', { legs, passengers })
  return api('POST', `/admin/orders/${order_id}/payments`, { method: 'counter' })
}

export default async function ({ open, step, t }) {
  const clerk = await open({ username: 'staff' })
  const { page, api, button, field } = clerk
  const dialog = page.getByRole('dialog')
  await openShift(clerk, { float: '0' })
  const sold = await sellReturnTrip(clerk)
  const booking = () => api('GET', `/admin/bookings/${sold.reference}`)
  const disrupt = async (how, body) => api('POST', `/admin/departures/${(await booking()).journeys[0].legs[0].departure_id}/${how}`, body)

  async function payOut(scope) {
    await button(t('c.counter.payOut'), scope).click()
    await button(t('c.counter.payOut'), dialog.filter({ hasText: t('c.counter.payOutText') })).click()
    await button(t('c.counter.payOut'), scope).first().waitFor({ state: 'detached' })
  }

  async function takeFirstRoute() {
    await enter(clerk, field(t('c.counter.date')))
    await enter(clerk, dialog.getByRole('radio').first())
    await focused(clerk, button(t('c.counter.confirmChange')))
    await clerk.inspect('routes')
    await page.keyboard.press('Enter')
  }

  async function finishChange() {
    await dialog.getByText(t('c.counter.changed', { reference: sold.reference })).waitFor()
    await enter(clerk, button(t('c.counter.done')))
    await page.locator('[data-journey=broken], [data-journey=cancelled]').waitFor({ state: 'detached' })
  }

  await step('sells a lap infant', async () => {
    await chooseTrip(clerk, { from: 'bjn', to: 'shhq', date: '+2' })
    await button(t('passenger.add')).click()
    for (const [row, name] of ['Ann Lee', 'Bo Lee'].entries()) {
      await field(t('passenger.name')).nth(row).fill(name)
      await field(t('passenger.number')).nth(row).fill(`E100000${row}`)
    }
    await field(t('passenger.type')).nth(1).selectOption({ label: t('passenger.types.infant') })
    await clerk.picture('infant')
    await button(t('c.counter.hold')).click()
    const { tickets } = await api('GET', `/admin/orders/${(await takeCash(clerk)).orderId}`)
    assert.deepEqual([tickets[1].place, tickets[1].price.amount], ['lap', 0])
  })

  await step('gives the party a new route after a missed connection', async () => {
    await disrupt('delay', { minutes: 90 })
    await page.keyboard.press('F3')
    await enter(clerk, field(t('c.counter.findLabel')), sold.reference)
    await page.locator('[data-journey=broken]').waitFor()
    await clerk.inspect('missed')
    await page.keyboard.press('F4')
    await takeFirstRoute()
    await finishChange()
  })

  await step("pays out a cancelled train's fare, and takes it for the next route", async () => {
    await disrupt('cancel', {})
    await page.reload()
    await button(t('c.counter.remedy.reroute')).first().click()
    await takeFirstRoute()
    await payOut(dialog)
    await clerk.picture('rebooking')
    await button(t('c.counter.takeCash')).click()
    await finishChange()
    await clerk.inspect('rebooked')
  })

  await step('support finds it by a later reference, and refunds it with its return', async () => {
    await disrupt('delay', { minutes: 240 })
    await api('PUT', '/admin/grants', { username: 'demo', role: 'support' })
    const support = await open({ username: 'demo' })
    await support.goto('/orders')
    await support.page.getByRole('searchbox').fill((await booking()).orders[1].reference)
    await support.page.keyboard.press('Enter')
    await support.page.getByRole('region', { name: t('c.orders.search.results') }).getByRole('link', { name: sold.reference }).click()
    await support.button(t('c.counter.remedy.reroute')).first().waitFor()
    await support.inspect('booking')
    await support.page.locator('[data-offer=refund_with_return]').click()
    await support.button(t('c.counter.confirmRefund')).click()
    await support.button(t('c.counter.done')).click()
  })

  await step('the clerk pays out the rest, so the family has all its cash back', async () => {
    await page.reload()
    await payOut(page)
    const cash = await api('GET', `/admin/counter/orders/${sold.order_id}/cash?scope=booking`)
    assert.deepEqual([cash.paid_out, cash.due.amount, (await booking()).journeys], [cash.taken, 0, []])
  })
}

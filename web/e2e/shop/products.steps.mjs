// Buying, using and refunding products in a shop that sells in euros.
import assert from 'node:assert/strict'
import { readBarcode } from '../barcode.mjs'
import { visible } from '../browser.mjs'
import { openBooking, placedOrder } from './booking.steps.mjs'
import { dateIn } from './trips.steps.mjs'

const hourMs = 3_600_000

export const euros = ({ amount }) => `€${amount % 100 ? (amount / 100).toFixed(2) : amount / 100}`

export async function departuresIn(api, route, days) {
  const date = await dateIn(api, days)
  const { journeys } = await api('GET', `/journeys?from=${route.from}&to=${route.to}&date=${date}`)
  return journeys.map(({ legs: [leg], classes }) => ({ ...route, date, service: leg.service, leg, seats: classes[0].available }))
}

// The next one that is safely on sale. With two a day, its gate is open.
export async function nextDeparture(api, route) {
  const all = [...(await departuresIn(api, route, 0)), ...(await departuresIn(api, route, 1))]
  return all.find(({ leg }) => Date.parse(leg.departs_at) > Date.now() + 2 * hourMs)
}

// `gate` is the API of staff who may check tickets in.
export async function productSteps(buyer, gate) {
  const { page, api, button, field, t, language } = buyer
  const p = (key, values) => t(`product.${key}`, values)
  const { products } = await api('GET', '/products')
  const named = (code) => products.find((product) => product.code === code)[language === 'zh' ? 'name' : 'name_en']
  const dialog = page.getByRole('dialog')
  const summary = page.getByRole('region', { name: t('booking.summary') })
  const ticketOf = (name) => page.getByRole('article', { name: new RegExp(` ${name}$`) }).first()
  const reread = ({ order_id }) => api('GET', `/orders/${order_id}`)

  async function enterNames(names) {
    for (const [index, name] of names.entries()) {
      if (index) await button(t('passenger.add')).click()
      await field(t('passenger.name')).nth(index).fill(name)
    }
  }

  async function book(departure, names, fare) {
    await openBooking(buyer, departure)
    await enterNames(names)
    await page.getByRole('radio', { name: named(fare) }).check()
  }

  async function makeSeniorsWithBicycles(names) {
    for (const [index, name] of names.entries()) {
      await field(t('passenger.type')).nth(index).selectOption('senior')
      await page.locator('summary', { hasText: name }).click()
      await page.getByRole('group', { name: p('extras.for', { name }) }).getByRole('checkbox', { name: named('bicycle') }).check()
    }
  }

  // The total on the form is what the order costs.
  async function hold() {
    const total = summary.locator('p', { has: page.getByText(t('booking.total'), { exact: true }) })
    const shown = await total.innerText()
    await button(shown.endsWith('€0') ? p('continueFree') : t('booking.hold')).click()
    const order = await placedOrder(buyer)
    assert(shown.endsWith(euros(order.total)), `${shown} is not ${euros(order.total)}`)
    return order
  }

  async function pay(due, confirmation = t('order.confirmed.TICKETED')) {
    await button(due.amount ? t('order.pay', { amount: euros(due) }) : t('order.getTickets')).click()
    await visible(page.getByText(confirmation))
  }

  async function buy() {
    const order = await hold()
    await pay(order.due)
    return reread(order)
  }

  async function scan(scope) {
    await scope.getByRole('button', { name: t('ticket.enlarge') }).click()
    const barcode = await readBarcode(dialog.getByRole('img').first())
    await button(t('common.close'), dialog).click()
    return barcode
  }

  async function checkIn(name) {
    const boarded = await gate('POST', '/checkins', { barcode: await scan(ticketOf(name)) })
    await page.reload()
    await visible(ticketOf(name).getByText(t('ticket.checkedIn'), { exact: true }))
    return boarded
  }

  async function confirmRefund() {
    await button(t('ticket.refundConfirm'), dialog).click()
    await visible(page.getByText(t('order.confirmed.REFUNDED')))
  }

  async function buyCard(person, code, fields) {
    await person.goto('/passes')
    await person.page.getByRole('link', { name: p('card.buyOne', { name: named(code) }) }).click()
    for (const [label, text] of Object.entries(fields)) await person.field(t(label)).fill(text)
    await person.inspect(`buy-${code}`)
    await person.button(t('booking.hold')).click()
    await person.button(t('order.pay', { amount: euros(products.find((product) => product.code === code).amount) })).click()
    await visible(person.page.getByText(p('card.confirmed')))
  }

  return { p, named, dialog, summary, ticketOf, reread, enterNames, book, makeSeniorsWithBicycles, hold, pay, buy, scan, checkIn, confirmRefund, buyCard }
}

// Purchases and refunds through the API, as another device or another buyer makes them.
import assert from 'node:assert/strict'
import { residentId } from '../people.mjs'

const names = ['Li Na', 'Wang Wei', 'Zhang Min', 'Chen Jie', 'Liu Yang']
export const passengers = (count) => names.slice(0, count).map((name) => ({ name, document_type: 'resident_id', document_number: residentId() }))

// The date so many days after the operator's today.
export async function dateIn(api, days) {
  const { today } = await api('GET', '/settings')
  return new Date(Date.parse(today) + days * 86_400_000).toISOString().slice(0, 10)
}

// A train of the demo timetable as the leg of an order, with the number of seats that are free.
export async function findLeg(api, { train, days, from = 'VNP', to = 'AOH', seats = 'second' }) {
  const { journeys } = await api('GET', `/journeys?from=${from}&to=${to}&date=${await dateIn(api, days)}`)
  const { legs, classes } = journeys.find((journey) => journey.legs[0].service === train)
  return { leg: { departure_id: legs[0].departure_id, from, to, class: seats }, free: classes.find((offer) => offer.class === seats).available }
}

export const hold = (api, legs, count = 1) => api('POST', '/orders', { legs, passengers: passengers(count) })
export const pay = (api, order) => api('POST', `/orders/${order.order_id}/payments`, { method: 'sandbox' })
export const buy = async (api, legs, count) => pay(api, await hold(api, legs, count))

export async function refund(api, order, tickets) {
  const body = { ticket_ids: tickets.map(({ ticket_id }) => ticket_id) }
  const { quote } = await api('POST', `/orders/${order.order_id}/refund-quotes`, body)
  return api('POST', `/orders/${order.order_id}/refunds`, { ...body, quote })
}

// Buys every free seat. Returns the last order.
export async function sellOut(api, { leg, free }) {
  let order
  for (let left = free; left > 0; left -= names.length) order = await buy(api, [leg], Math.min(left, names.length))
  return order
}

// Makes a change from outside, waits until `shown` is visible without a reload, and prints how long that took.
export async function seeLive(what, change, shown) {
  const result = await change()
  const acknowledged = performance.now()
  await shown.first().waitFor()
  console.log(`    ${what}: shown after ${Math.round(performance.now() - acknowledged)} ms`)
  return result
}

export const readSaved = (page) =>
  page.evaluate(async () => {
    const done = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)))
    const database = await done(indexedDB.open('chepiao-user-cache'))
    return done(database.transaction('entries').objectStore('entries').get('trips.account')).finally(() => database.close())
  })

export async function until(page, what, condition) {
  for (const end = Date.now() + 90_000; !(await condition()); await page.waitForTimeout(100)) assert(Date.now() < end, `still waiting for ${what}`)
}

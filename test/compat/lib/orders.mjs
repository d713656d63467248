// Request bodies and look-ups for the fixture's line: services X1 to X4 from AAA to EEE, ten seats each.
import assert from 'node:assert/strict'

export const route = { from: 'AAA', to: 'EEE' }

export const passenger = (n, type = 'adult') => ({ name: `测试 ${n}`, document_type: 'passport', document_number: `E${10_000_000 + n}`, type })

export const leg = (departure, extra = {}) => ({ departure_id: departure, ...route, class: 'second', ...extra })

export async function findDeparture(server, date, service = 'X1') {
  const { journeys } = await server.call(undefined, 'GET', `journeys?from=${route.from}&to=${route.to}&date=${date}`)
  return journeys.find((journey) => journey.legs[0].service === service).legs[0].departure_id
}

async function firstLeg(server, stations, date) {
  const { journeys } = await server.call(undefined, 'GET', `journeys?${new URLSearchParams({ ...stations, date })}`)
  return leg(journeys[0].legs[0].departure_id, stations)
}

export const returnLeg = (server, date) => firstLeg(server, { from: route.to, to: route.from }, date)
export const branchLeg = (server, date) => firstLeg(server, { from: route.to, to: 'FFF' }, date)

// Of the tickets that are valid.
export const ticketIds = (order) => order.tickets.filter(({ status }) => status === 'TICKETED').map((ticket) => ticket.ticket_id)

export async function sellTicket(server, token, method = 'sandbox') {
  const departure = await findDeparture(server, server.clock.date(2), 'X2')
  const order = await server.call(token, 'POST', 'orders', { legs: [leg(departure)], passengers: [passenger(990)] })
  assert.equal((await server.call(token, 'POST', `orders/${order.order_id}/payments`, { method })).status, 'TICKETED')
  return order
}

// What a buyer reads: emails and calendar files name the operator and the booking reference, in the buyer's language.
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { Client, day, departureOn, traveller } from './client.mjs'
import { Inbox } from './guest-mail.mjs'
import { importLine, newFolder, removeFolder, run, Server } from './server.mjs'

export const title = 'emails: operator name and booking reference, in both languages'

const phrases = {
  en: { confirmed: (reference) => `Booking ${reference} is confirmed`, refunded: (reference) => `refund for booking ${reference}`, label: 'Booking ref.' },
  zh: { confirmed: (reference) => `订单 ${reference} 已出票`, refunded: (reference) => `订单 ${reference} 的退票`, label: '预订号' },
}

function apiOf(client, token) {
  return async (method, path, body) => {
    const response = await client.call(method, `/api/v1${path}`, { token, body, key: randomUUID() })
    if (response.status >= 300) throw new Error(`${method} ${path}: ${response.status} ${response.text}`)
    return response.body ?? response.text
  }
}

export async function drill(check) {
  const folder = newFolder('emails')
  importLine(folder, { seats: 100 })
  const inbox = await new Inbox().start()
  const server = new Server(join(folder, 'data'), ...inbox.flags())
  await server.start()
  const client = new Client(server.port)
  try {
    const api = apiOf(client, await client.signIn('anna'))
    run('staff', 'appoint', 'anna', '--data', server.data)
    let received = 0
    const nextEmail = async () => (await inbox.email('anna@example.org', ++received)).text
    await api('POST', '/email-confirmations', { token: (await nextEmail()).match(/#([\w-]+)/)[1] })
    const leg = { departure_id: (await departureOn(client, 'S0', 'S4', day(5))).id, from: 'S0', to: 'S4', class: 'second' }

    for (const [language, operator] of [['en', 'Northern Rail & Coach'], ['zh', '北方铁路']]) {
      const { confirmed, refunded, label } = phrases[language]
      await api('PATCH', '/me', { language })
      await api('PATCH', '/admin/catalog/settings', { values: { name: operator } })
      const { order_id: id, reference } = await api('POST', '/orders', { legs: [leg], passengers: [traveller(1)] })
      await api('POST', `/orders/${id}/payments`, { method: 'sandbox' })
      const confirmation = await nextEmail()
      check(`${language}: the confirmation has the operator's new name, without a restart`, confirmation.includes(operator), confirmation)
      check(`${language}: and the reference and the order number`, confirmation.includes(confirmed(reference)) && confirmation.includes(id), confirmation)
      const calendar = (await api('GET', `/orders/${id}/journey.ics?lang=${language}`)).replaceAll('\r\n ', '')
      check(`${language}: the calendar file has the reference`, calendar.includes(`${label} ${reference}`), calendar)
      await api('POST', `/orders/${id}/refunds`, {})
      const refund = await nextEmail()
      check(`${language}: the refund email has the name and the reference`, refund.includes(operator) && refund.includes(refunded(reference)), refund)
    }
  } finally {
    client.close()
    await server.stop()
    removeFolder(folder)
  }
}

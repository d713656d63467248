// `chepiao demo --network coach`, and sales on the last of 366 days.
import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { Client } from './client.mjs'
import { newFolder, removeFolder, run, Server } from './server.mjs'

export const title = 'coach demo: a company in euros sells its products, up to a year ahead'

export class CoachDemo extends Server {
  arguments() {
    return ['demo', '--network', 'coach', '--data', this.data, '--port', String(this.port)]
  }
}

const after = (date, days) => new Date(Date.parse(date) + days * 86_400_000).toISOString().slice(0, 10)

export async function drill(check) {
  const folder = newFolder('coach-demo')
  const demo = new CoachDemo(join(folder, 'data'))
  await demo.start()
  const client = new Client(demo.port)
  const call = (method, path, options) => client.call(method, `/api/v1/${path}`, options)
  const signIn = async (username) => (await call('POST', 'sessions', { body: { username, password: 'demo-password' } })).body.token
  const [token, staff] = [await signIn('demo'), await signIn('staff')]
  const settings = (await call('GET', 'settings')).body
  const search = (route, ahead) => call('GET', `journeys?${route}&date=${after(settings.today, ahead)}`)
  const firstJourney = async (ahead) => (await search('from=MUC&to=SZG', ahead)).body.journeys[0]
  const hold = ({ legs: [leg] }, key, passenger) => call('POST', 'orders', {
    token, key, body: { legs: [{ departure_id: leg.departure_id, from: 'MUC', to: 'SZG', class: 'seat' }], passengers: [{ name: 'Ana Sample', ...passenger }] },
  })

  check('it sells in euros', settings.currency === 'EUR', JSON.stringify(settings))
  const fares = (await firstJourney(7)).classes[0].products.map(({ code, price }) => `${code} ${price.amount}`).join()
  check('with three fares', fares === 'saver 790,standard 1310,flex 1700', fares)
  const changing = await search('from=NUE&to=VIE&changes=1', 1)
  check('and journeys with a change', changing.body.journeys.some(({ legs }) => legs.length === 2), changing.text)

  const extended = await call('PATCH', 'admin/catalog/settings', { token: staff, body: { values: { 'presale-days': 366 } } })
  check('sales can open a year ahead', extended.status === 200, extended.text)
  const guest = await call('POST', 'guest-sessions', { body: { email: 'ana@example.org', language: 'en' } })
  check("a guest's session outlasts the last day", guest.body.expires_at > after(settings.today, 390), guest.text)
  // These two days share a slot of the readers' counts.
  const days = [365, 365 - 5 * 64]
  const order = await hold(await firstJourney(days[0]), 'last-day', { type: 'senior' })
  const paid = await client.pay(token, order.body.order_id)
  check('the last day is sold, to a senior at 70 %', paid.body.status === 'TICKETED' && paid.body.total.amount === 920, order.text + paid.text)
  const free = async () => (await Promise.all(days.map(firstJourney))).map(({ classes }) => classes[0].available).join()
  check('and counted on that day only', (await free()) === '48,49', await free())
  const delayed = await call('POST', `admin/departures/${(await firstJourney(364)).legs[0].departure_id}/delay`, { token: staff, body: { minutes: 20 } })
  check('staff can announce changes that far ahead', delayed.status === 200, delayed.text)
  check('the day after it is not on sale', (await search('from=MUC&to=SZG', 366)).body.code === 'not_on_sale')

  await demo.stop()
  const other = run('demo', '--data', demo.data, '--port', '0')
  check("the rail demo refuses the coach demo's folder", other.code === 2, JSON.stringify(other))
  await demo.start()
  check('a restart keeps the ticket, and loads nothing again', (await free()) === '48,49' && !demo.output.includes('Loading'), demo.output)
  client.close()
  check('it stops cleanly', (await demo.stop()).code === 0)

  const restored = new CoachDemo(join(folder, 'restored'))
  const copied = [run('backup', '--data', demo.data, join(folder, 'backup')), run('restore', join(folder, 'backup'), '--data', restored.data)]
  check('it is backed up and restored', copied.every(({ code }) => code === 0), JSON.stringify(copied))
  await restored.start()
  await restored.stop()
  check('a restored demo keeps its catalog', !restored.output.includes('Loading'), restored.output)
  appendFileSync(join(restored.data, 'demo-coach-timetable/stations.csv'), '\n')
  await restored.start()
  await restored.stop()
  check("another release's timetable is replaced", restored.output.includes('Loading'), restored.output)
  removeFolder(folder)
}

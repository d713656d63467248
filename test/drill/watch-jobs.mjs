// People who wait for a seat say so once, and have it as soon as it comes back: ten thousand of them on a thousand departures.
import { join } from 'node:path'
import { Client, day, traveller } from './client.mjs'
import { importLine, newFolder, removeFolder, Server } from './server.mjs'

export const title = 'watch-jobs: thousands wait for seats, one comes back, and somebody has it at once'

const jobsPerAccount = 20
const jobsPerDeparture = 10

export async function drill(check, { short }) {
  const [services, days, samples] = short ? [20, 5, 30] : [100, 10, 300]
  const departures = services * days
  const folder = newFolder('watch-jobs')
  importLine(folder, { seats: 5, rows: 1, services })
  const server = new Server(join(folder, 'data'), '--unpaid-orders-per-account', '1000000', '--open-orders-per-account', '1000000')
  await server.start()
  const client = new Client(server.port, 16)

  // The departures, each sold out by one family of five.
  const family = await client.signIn('family')
  const sold = []
  for (let at = 0; at < departures; at++) {
    const on = { date: day(2 + (at % days)), service: `X${1 + Math.floor(at / days)}` }
    sold.push({ ...on, jobs: [] })
  }
  for (let first = 0; first < days; first++) {
    const found = (await client.call('GET', `/api/v1/journeys?from=S0&to=S4&date=${day(2 + first)}`)).body.journeys
    for (const { legs } of found) sold.find((d) => d.date === day(2 + first) && d.service === legs[0].service).id = legs[0].departure_id
  }
  await all(sold, 16, async (departure, n) => {
    const held = await client.hold(family, { legs: [{ departure_id: departure.id, from: 'S0', to: 'S4', class: 'second' }], passengers: [0, 1, 2, 3, 4].map((i) => traveller(10 * n + i)) })
    departure.order = (await client.pay(family, held.body.order_id)).body
  })
  check(`${departures} departures are sold out`, sold.every((d) => d.order.status === 'TICKETED'))

  // One after the other, so that it is known who comes first.
  const accounts = []
  for (let n = 0; n < (departures * jobsPerDeparture) / jobsPerAccount; n++) accounts.push({ name: `buyer${n}` })
  await all(accounts, 8, async (account, n) => {
    const home = new Client(server.port, 1, `127.1.${n >> 7}.${1 + (n & 127)}`)
    account.token = await home.signIn(account.name)
    home.close()
  })
  for (let n = 0; n < accounts.length; n++) {
    const wanted = Array.from({ length: jobsPerAccount }, (_, i) => sold[(n * jobsPerAccount + i) % departures])
    await all(wanted, 8, async (departure, i) => {
      const made = await client.call('POST', '/api/v1/watch-jobs', {
        token: accounts[n].token, key: `job-${i}`,
        body: { dates: [departure.date], ways: [{ from: 'S0', to: 'S4' }], classes: ['second'], services: [departure.service], passengers: [traveller(1_000_000 + n)] },
      })
      departure.jobs.push({ token: accounts[n].token, id: made.body.watch_id })
    })
  }
  const jobs = sold.flatMap((d) => d.jobs)
  check(`${jobs.length} jobs watch`, jobs.length === departures * jobsPerDeparture && jobs.every((j) => j.id))

  const waits = []
  let served = 0
  for (let n = 0; n < samples; n++) {
    const departure = sold[(n * 7919) % departures]
    const ticket = departure.order.tickets[departure.given ?? 0].ticket_id
    const next = departure.jobs[departure.given ?? 0]
    departure.given = (departure.given ?? 0) + 1
    const back = await client.call('POST', `/api/v1/orders/${departure.order.order_id}/refunds`, { token: family, key: `back-${n}`, body: { ticket_ids: [ticket] } })
    const since = performance.now()
    while (back.status === 200 && performance.now() - since < 5000) {
      const job = (await client.call('GET', '/api/v1/watch-jobs', { token: next.token })).body.watch_jobs.find((j) => j.watch_id === next.id)
      if (job.status !== 'ORDERED') continue
      waits.push(performance.now() - since)
      served++
      break
    }
  }
  waits.sort((a, b) => a - b)
  const at = (share) => waits[Math.min(waits.length - 1, Math.floor(waits.length * share))]
  console.log(`    from a seat's return to the order of who came first, as its owner sees it: median ${at(0.5).toFixed(1)} ms, p99 ${at(0.99).toFixed(1)} ms`)
  check('each seat that comes back is for who asked first', served === samples, `${served} of ${samples}`)
  if (!short) check('p99 at most 50 ms', at(0.99) <= 50, `${at(0.99)} ms`) // every test run has it, on machines that do other things

  await server.kill()
  await server.start()
  const again = new Client(server.port)
  const [left, one] = [sold.find((d) => !d.given), sold.find((d) => d.given)]
  await again.call('POST', `/api/v1/orders/${left.order.order_id}/refunds`, { token: family, key: 'after', body: { ticket_ids: [left.order.tickets[0].ticket_id] } })
  const state = async (job) => (await again.call('GET', '/api/v1/watch-jobs', { token: job.token })).body.watch_jobs.find((j) => j.watch_id === job.id).status
  const until = performance.now() + 10_000
  while ((await state(left.jobs[0])) !== 'ORDERED' && performance.now() < until);
  check('jobs outlive a kill -9, and nobody has a second order', (await state(left.jobs[0])) === 'ORDERED' && (await state(one.jobs[0])) === 'ORDERED', JSON.stringify([await state(left.jobs[0]), await state(one.jobs[0]), (await again.call('GET', '/api/v1/watch-jobs', { token: left.jobs[0].token })).body.watch_jobs.find((j) => j.watch_id === left.jobs[0].id).news, await Promise.all(left.jobs.map(state))]))
  const orders = (await again.call('GET', '/api/v1/orders?limit=100', { token: one.jobs[0].token })).body.orders
  const ordered = (await again.call('GET', '/api/v1/watch-jobs', { token: one.jobs[0].token })).body.watch_jobs.filter((j) => j.order_id)
  check('as many orders as jobs that have one', orders.length === ordered.length && new Set(ordered.map((j) => j.order_id)).size === ordered.length, `${orders.length} ${ordered.length}`)
  client.close()
  again.close()
  check('it stops cleanly', (await server.stop()).code === 0)
  removeFolder(folder)
}

// `width` at a time.
async function all(list, width, work) {
  let next = 0
  await Promise.all(Array.from({ length: width }, async () => {
    while (next < list.length) {
      const mine = next++
      await work(list[mine], mine)
    }
  }))
}

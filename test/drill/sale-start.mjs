// The start of a sale that everybody wants: people and programs over HTTP before one train, and who got its seats.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { Client, day, departureOn } from './client.mjs'
import { importLine, newFolder, program, removeFolder, run, Server } from './server.mjs'

export const title = 'sale-start: a waiting room, people, and ten times as many requests of programs, for 600 seats'

const beside = (name) => join(dirname(program), name)
const full = { people: 100_000, oldAccounts: 2_000, newAccounts: 18_000, seats: 600, gathers: 90, sells: 60, atOnce: 100, perMinute: 1200, thinks: 8 }
const small = { people: 3_000, oldAccounts: 60, newAccounts: 540, seats: 100, gathers: 8, sells: 14, atOnce: 20, perMinute: 600, thinks: 2 }

async function play(command, args) {
  const playing = spawn(command, args.map(String), { stdio: ['ignore', 'pipe', 'inherit'] })
  const parts = []
  playing.stdout.on('data', (part) => parts.push(part))
  const [code] = await once(playing, 'close')
  if (code !== 0) throw new Error(`${command} ended with ${code}`)
  return Buffer.concat(parts).toString('utf8')
}

const later = (seconds) => new Date(Date.now() + seconds * 1000).toISOString()

// What anybody could do who distrusts the operator.
async function recordOf(client, sale) {
  const pages = []
  for (let after = 0; ; ) {
    const part = await client.call('GET', `/api/v1/sales/${sale}/record?after=${after}`)
    if (part.status !== 200) throw new Error(`record: ${part.status} ${part.text}`)
    if (part.text === '') return pages.join('')
    pages.push(part.text)
    after = part.headers['x-last-page']
  }
}

export async function drill(check, { short }) {
  const size = short ? small : full
  const folder = newFolder('sale-start')
  const data = join(folder, 'data')
  importLine(folder, { seats: size.seats })
  const tokens = join(folder, 'tokens')
  await play(beside('chepiao_bench'), ['people', '--data', data, '--old', size.people + size.oldAccounts, '--new', size.newAccounts, '--tokens', tokens])

  const server = new Server(data, '--unpaid-orders-per-account', '1000')
  await server.start()
  const client = new Client(server.port, 4)
  const staff = await client.signIn('stationmaster')
  run('staff', 'appoint', 'stationmaster', '--data', data)
  const train = await departureOn(client, 'S0', 'S4', day(1))
  const announced = await client.call('POST', '/api/v1/admin/sales', {
    token: staff,
    body: {
      name: 'Everybody wants to go home', first_date: day(1), last_date: day(1), doors_at: later(-1), opens_at: later(size.gathers + 1),
      ends_at: later(3600), at_once: size.atOnce, per_minute: size.perMinute, account_age_hours: 72,
    },
  })
  check('staff announces the sale', announced.status === 201, announced.text)
  const sale = announced.body.sale_id

  const seen = JSON.parse(await play(beside('chepiao_crowd'), [
    '--port', server.port, '--sale', sale, '--departure', train.id, '--from', 'S0', '--to', 'S4', '--tokens', tokens, '--people', size.people,
    '--program-requests', size.people * 10, '--opens-in', size.gathers, '--seconds', size.gathers + size.sells, '--thinks', size.thinks,
  ]))
  console.log(`    ${JSON.stringify(seen)}`)

  const sold = seen.seats_of_people + seen.seats_of_programs
  const dealers = 40
  const fair = size.people / (size.people + dealers)
  const share = seen.seats_of_people / sold / fair
  check('every seat is sold, and none twice', sold === size.seats && (await departureOn(client, 'S0', 'S4', day(1))).available === 0, `${sold} sold`)
  const less = short ? 15 : 5 // the lots give programs some 5 of a hundred seats, and now and then 12
  check(`people get their fair share, less ${less} % at most`, share >= 1 - less / 100, `${(share * 100).toFixed(1)} % of it`)
  check('at most 1 % of the people are slowed', seen.people_slowed <= size.people / 100, `${seen.people_slowed}`)
  check('no order gets past the waiting room', seen.tricks > 0 && seen.tricks_that_worked === 0, `${seen.tricks_that_worked} of ${seen.tricks}`)

  const published = join(folder, 'record.txt')
  writeFileSync(published, await recordOf(client, sale))
  const fairness = run('verify', 'fairness', published, '--json')
  const proof = fairness.code === 0 ? JSON.parse(fairness.out) : { findings_total: -1 }
  check('the published record proves the order', proof.clean === true && proof.entered >= seen.people_with_place, fairness.out + fairness.err)

  client.close()
  const ended = await server.stop()
  check('it stops cleanly', ended.code === 0, JSON.stringify(ended))
  const inside = run('verify', 'fairness', '--data', data)
  check('journal and record agree', inside.code === 0, inside.out + inside.err)
  const verified = server.verify()
  check('the journal verifies', verified.clean, verified.out + verified.err)
  removeFolder(folder)
}

// A coach's delay keeps changing, while the mail server delays, throttles and refuses at random and the program is killed.
import { randomInt, randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { until } from '../cluster/wait.mjs'
import { DistantMailServer } from '../support/distant-mail-server.mjs'
import { Client, day, departureOn, order } from './client.mjs'
import { importLine, newFolder, removeFolder, run, Server } from './server.mjs'

export const title = "unreliable-mail: whatever the mail server does, every ticket arrives, and each passenger's last email is true"

const refusals = [
  '454 Throttling failure: Maximum sending rate exceeded', '421 4.7.0 Too many connections', '451 4.3.0 Try again later',
  '550 5.7.1 Daily SMTP relay sending limit exceeded for this customer.',
]
const plainTextOf = (message) => Buffer.from(/text\/plain[^]*?\r\n\r\n([^-]*)/.exec(message)[1], 'base64').toString()

export async function drill(check, { short }) {
  const [buyers, delays] = short ? [12, [50, 35, 17]] : [150, [50, 20, 65, 35, 17]]
  const folder = newFolder('unreliable-mail')
  importLine(folder, { seats: 200, departs: '08:00:00', files: { 'selling.toml': 'guest-checkout = "on"\n' } })
  const mailboxes = new Map(Array.from({ length: buyers }, (_, n) => [`guest${n}@example.org`, []]))
  const mail = Object.assign(await new DistantMailServer().start(), {
    delay: () => (randomInt(50) === 0 ? 1500 : randomInt(30)),
    refuse: (step) => (['CONNECT', 'MAIL', '.'].includes(step) && randomInt(12) === 0 ? refusals[randomInt(refusals.length)] : undefined),
    onEmail: (to, message) => mailboxes.get(to)?.push({ hasTickets: message.includes('application/pdf'), text: plainTextOf(message) }),
  })
  const server = new Server(join(folder, 'data'), ...mail.flags())
  await server.start()
  const client = new Client(server.port)
  try {
    const boss = await client.signIn('boss')
    run('staff', 'appoint', 'boss', '--data', server.data)
    const { id } = await departureOn(client, 'S0', 'S4', day(2))
    for (const [n, email] of [...mailboxes.keys()].entries()) {
      const { token } = (await client.call('POST', '/api/v1/guest-sessions', { body: { email, language: 'en' } })).body
      await client.pay(token, (await client.hold(token, order(id, 'S0', 'S4', n))).body.order_id)
    }
    const everybody = [...mailboxes.values()]
    const received = () => everybody.flat().length
    for (const minutes of delays) {
      const before = received()
      const reported = await client.call('POST', `/api/v1/admin/departures/${id}/delay`, { token: boss, key: randomUUID(), body: { minutes } })
      if (reported.status >= 300) throw new Error(reported.text)
      await until('more emails', () => received() >= before + 4, { seconds: 300 })
    }
    await server.kill()
    await server.start()
    const isTrue = (email) => email?.text.includes('08:19')
    await until('the last delay to reach everybody', () => everybody.every((emails) => emails.some(isTrue)), { seconds: 900 })
    await until('the outbox to be empty', async () => (await server.metric('letters_waiting')) === 0, { seconds: 900 })
    check(`each of ${buyers} passengers got their tickets first`, everybody.every(([first]) => first.hasTickets))
    check(`the last of their ${received()} emails is true for each`, everybody.every((emails) => isTrue(emails.at(-1))))
  } finally {
    client.close()
    await server.stop()
    removeFolder(folder)
  }
}

// A restore to the moment before a mistake, with sales on the accounts of a school, a kiosk and an agency.
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { day, hour, removeClockFiles } from '../compat/lib/clock.mjs'
import { Operator, poll, price } from './account-operator.mjs'
import { stationCodes, Terminal } from './agency-office.mjs'
import { Inbox } from './guest-mail.mjs'
import { runAside } from './offsite-shop.mjs'
import { onPostgres } from './postgres.mjs'
import { importLine, removeFolder, run } from './server.mjs'

export const title = 'restore-accounts: a restore to a moment takes the money of schools, kiosks and agencies with it'

const files = { 'invoices.toml': '[seller]\nname = "Donau Bus GmbH"\ntax_number = "DE123456789"\naddress = "Bahnhofstraße 1, 94032 Passau"\ncountry = "DE"\n' }

async function ticketsByTask(operator, ...daysAhead) {
  const agent = new Terminal(operator.folder, await operator.agency.newTerminal('A1'), operator.server.port)
  const { env } = process
  process.env = operator.clock.environment()
  agent.start()
  process.env = env
  try {
    await agent.works()
    for (const ahead of daysAhead) await operator.ticketByTask(ahead)
  } finally {
    await agent.stop('SIGKILL')
    removeClockFiles(agent.process.pid)
  }
}

async function afterWrongClock(check, operator, { sellOnAccounts, balances, command }) {
  const invoiced = async () => (await operator.must('head', 'POST', 'admin/billing-invoices', {})).invoices.reduce((sum, { total }) => sum + total.amount, 0)
  const { clock, server, folder } = operator
  await operator.start()
  await sellOnAccounts(9)
  await operator.restart(() => clock.advance(25 * day))
  const early = await invoiced()
  await sellOnAccounts(9)
  await operator.restart(() => clock.advance(-25 * day))
  await sellOnAccounts(9)
  await operator.restart(() => clock.advance(4 * day))
  await operator.sell('kiosk', 9)
  const before = await balances()
  await operator.stop()
  await command('backup', join(folder, 'ahead'), '--data', server.data)
  server.data = join(folder, 'from-ahead')
  await command('restore', join(folder, 'ahead'), '--data', server.data)
  await operator.start()
  check('a restore keeps the sales that a wrong clock has dated ahead', String(await balances()) === String(before), `${await balances()} ${before}`)
  for (const days of [25, 25]) await operator.restart(() => clock.advance(days * day))
  const later = await invoiced()
  check('and a month that it has let be invoiced hides no later sale', early === price && later === 2 * price, `${early} ${later}`)
}

export async function drill(check, { skip }) {
  if (onPostgres) return skip('a restore to a moment', "a cluster has its database's")
  const operator = new Operator(await new Inbox().start())
  const { folder, server, clock } = operator
  const command = (...words) => runAside(words, clock.environment())
  importLine(folder, { seats: 100, code: stationCodes, files })
  await operator.start()
  try {
    await operator.agency.open({ buyerBalance: 0 })
    await operator.addKiosk('kiosk', { commission_rate: 1000, credit_limit: 1_000_000 })
    const { number } = await operator.must('head', 'POST', 'admin/billing-accounts', { buyer: { name: 'School', address: 'Schulweg 2', country: 'DE' }, credit_limit: 1_000_000, days_to_pay: 14 })
    const sellOnAccounts = async (ahead) => {
      await operator.must('head', 'POST', `admin/counter/orders/${(await operator.hold('head', ahead)).order_id}/charge`, { account: number })
      await operator.sell('kiosk', ahead)
    }
    const balances = async () => [
      await operator.funds('publisher'), await operator.balance('kiosk'), (await operator.must('head', 'GET', `admin/billing-accounts/${number}`)).account.balance.amount,
    ]
    const becomes = async (wanted) => String(await poll(balances, (now) => String(now) === String(wanted))) === String(wanted)
    const cancel = async () => operator.must('head', 'POST', `admin/departures/${await operator.departure(5)}/cancel`, {})
    await sellOnAccounts(5)
    await ticketsByTask(operator, 5)
    const before = await balances()
    const refunded = [before[0] + price, 0, 0]

    await operator.restart(() => clock.advance(hour))
    const moment = clock.timestamp(-hour / 2)
    await cancel()
    check('a cancellation refunds all three', await becomes(refunded), await balances())
    await sellOnAccounts(6)
    await operator.restart(() => clock.advance(hour))
    await operator.stop()
    const [later, uncorrected] = ['later', 'uncorrected'].map((name) => join(folder, name))
    await command('backup', later, '--data', server.data)
    server.data = join(folder, 'restored')
    const restored = await command('restore', later, '--data', server.data, '--until', moment)
    check('the restore names what it takes back', restored.code === 0 && restored.text.match(/^ {2}a (sale|refund)/gm)?.length === 5, restored.text)

    operator.tokens = {}
    await operator.start()
    check('then each account pays for its valid ticket, and not for the later one', await becomes(before), `${await balances()} ${before}`)
    await cancel()
    check('the same cancellation again is refunded once', await becomes(refunded), `${await balances()} ${refunded}`)
    await operator.restart(() => clock.advance(hour))
    check('also after a restart', await becomes(refunded), await balances())
    await operator.stop()
    check('the data verifies', server.verify('--all').clean, server.verify('--all').out)

    cpSync(server.data, uncorrected, { recursive: true })
    for (const end of ['-wal', '-shm']) removeFolder(join(uncorrected, `agency.db${end}`))
    cpSync(join(later, 'agency.db'), join(uncorrected, 'agency.db'))
    const verified = run('verify', '--all', '--data', uncorrected)
    check('but not with a ledger that has sales which the journal lacks', verified.code !== 0 && (verified.out + verified.err).includes('on account'), verified.out + verified.err)
    await afterWrongClock(check, operator, { sellOnAccounts, balances, command })
  } finally {
    await operator.stop()
    removeFolder(folder)
  }
}

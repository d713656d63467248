// An agency at an operator that sells in euros or yen, and the ledger of a release that knew only yuan.
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { POSTGRES_BIN } from '../support/postgres-bin.mjs'
import { Agency, agencySettings, fees, seatPrice, stationCodes, Terminal } from './agency-office.mjs'
import { day } from './client.mjs'
import { mockProviders } from './mock-providers.mjs'
import { importLine, newFolder, removeFolder, run, Server } from './server.mjs'

export const title = 'agency-currency: fares are charged in their own currency, or refused'

const setting = '/api/v1/admin/agency/settings/money.currency'
const journey = { from: stationCodes(0), to: stationCodes(4), date: day(3), train: 'X1', class: 'O' }
const travel = (idNo) => ({ ...journey, passengers: [{ name: '张三', idNo, idType: 'PP' }] })

async function poll(read, isFinal) {
  const deadline = Date.now() + 30_000
  let value = await read()
  while (!isFinal(value) && Date.now() < deadline) value = await pause(20).then(read)
  return value
}

async function task(agency, type, params) {
  const { task_id: id } = await agency.told('POST', '/api/v1/tasks', { type, params }, agency.user)
  return poll(() => agency.told('GET', `/api/v1/tasks/${id}`, undefined, agency.user), ({ ended_at }) => ended_at)
}

const refund = (agency, pnr) => task(agency, 'cancel_passenger', { pnr, passengers: [{ name: '张三' }] })
const call = (agency, method, path, body, token = agency.staff) => agency.client.call(method, path, { body, token, key: `currency-${++agency.keys}` })
const balance = async (agency) => Number((await agency.member()).balance)

async function lowBalanceNotice(agency) {
  await agency.told('PUT', '/api/v1/admin/agency/settings/money.low_balance', { value: '1000000' })
  const find = async () => (await agency.told('GET', '/api/v1/agency/notices', undefined, agency.user)).notices.find(({ kind }) => kind === 'low_balance')
  return poll(find, Boolean)
}

async function inEuros(check, { agency }) {
  const { pnr } = await task(agency, 'book_pnr', travel('E20000001'))
  const ticketed = await task(agency, 'issue_ticket', { pnr })
  check('a new agency pays a euro fare in euros', ticketed.currency === 'EUR' && Number(ticketed.fare_paid) === seatPrice && (await agency.member()).currency === 'EUR', JSON.stringify(ticketed))
  const { text_en, text_zh } = await lowBalanceNotice(agency)
  check('its notices say so', text_en.includes('EUR 9796.75') && text_zh.includes('9796.75 EUR'), text_en + text_zh)
  await refund(agency, pnr)
  const { text } = await call(agency, 'GET', `/api/v1/agency/exports/reconciliation?format=csv&from=${day(-1)}&until=${day(1)}`, undefined, agency.user)
  const [names, ...rows] = text.trim().split('\r\n').map((line) => line.split(','))
  const sum = (name) => rows.reduce((all, row) => all + Number(row[names.indexOf(name)]), 0)
  check('the reconciliation has the refund, and adds up', sum('fareRefund') > 0 && 10_000 - sum('net') === (await balance(agency)) && rows.every((row) => row.at(-1) === 'EUR'), text)
}

async function afterUpgrade(check, { agency, server }) {
  const [paid, booked] = [await task(agency, 'book_pnr', travel('E20000002')), await task(agency, 'book_pnr', travel('E20000003'))]
  await task(agency, 'issue_ticket', { pnr: paid.pnr })
  const before = await balance(agency)
  await server.stop()
  const forget = (table) => `DELETE FROM ${table} WHERE key = 'money.currency'`
  if (server.database) execFileSync(join(POSTGRES_BIN, 'psql'), ['-Xq', '-c', forget('chepiao_agency_directory.settings'), server.database])
  else execFileSync('sqlite3', [join(server.data, 'agency.db'), forget('settings')])
  await server.start()
  check('an older ledger keeps its amounts, in CNY', (await agency.member()).currency === 'CNY' && (await balance(agency)) === before)
  const { body, text } = await call(agency, 'POST', '/api/v1/tasks', { type: 'issue_ticket', params: { pnr: booked.pnr } }, agency.user)
  const explains = (words) => ['EUR', 'CNY', 'money.currency'].every((word) => words?.includes(word))
  check('a euro fare is refused when the task is submitted', body.code === 'currency_mismatch' && explains(body.detail) && explains(body.detail_zh), text)
  const cancelled = await refund(agency, paid.pnr)
  check('a ticket can be cancelled, and its refund waits', cancelled.state === 'DONE' && (await balance(agency)) === before - fees.other, JSON.stringify(cancelled))

  const technician = await agency.client.signIn('technician')
  run('staff', 'appoint', 'technician', '--role', 'technician', '--data', server.data)
  const refused = [await call(agency, 'PUT', setting, { value: 'EUR' }, technician), await call(agency, 'PUT', setting, { value: 'EURO' }), await call(agency, 'PUT', `${setting}?scope=/north`, { value: 'EUR' }), await call(agency, 'DELETE', setting)]
  check('only a super admin restates it, as one known currency', refused.map(({ status }) => status).join() === '403,422,422,422', refused.map((each) => each.text).join())
  await agency.told('PUT', setting, { value: 'EUR' })
  check('then the fare is paid', (await task(agency, 'issue_ticket', { pnr: booked.pnr })).state === 'DONE')
  await refund(agency, booked.pnr) // credits all that is due
  const { funds } = await agency.told('GET', '/api/v1/admin/agency/funds?kind=fare_refund')
  check('and the refund that waited arrives', funds.filter(({ remark }) => remark === paid.pnr).length === 1, JSON.stringify(funds))
}

async function afterRealChange(check, { agency, server }) {
  const { pnr } = await task(agency, 'book_pnr', travel('E20000004'))
  await task(agency, 'issue_ticket', { pnr })
  await agency.told('PUT', setting, { value: 'USD' })
  const before = await balance(agency)
  await refund(agency, pnr)
  const lines = () => server.log.split('\n').filter((line) => line.includes('refunds in EUR cannot be credited to agency balances in USD')).length
  for (let i = 0; i < 3; ++i) await agency.told('GET', '/api/v1/admin/resellers') // credits all that is due
  const due = async () => (await agency.told('GET', '/api/v1/admin/payouts')).payouts
  const [payout] = await due()
  const byHand = await call(agency, 'POST', `/api/v1/admin/payouts/${payout.payout_id}/settle`, { reference: 'bank' })
  check('a refund in the former currency is paid by hand', byHand.status === 204 && (await due()).length === 0 && (await balance(agency)) === before - fees.other, byHand.text)
  check('and is logged once', (await poll(lines, Boolean)) === 1, server.log)
}

async function inYen(check, { agency, server, mock }) {
  const { pnr } = await task(agency, 'book_pnr', travel('E20000001'))
  check('a fare without minor units is charged as it is', (await task(agency, 'issue_ticket', { pnr })).fare_paid === '20000.0000')
  const topUp = (amount, method) => call(agency, 'POST', '/api/v1/agency/top-ups', { amount, method }, agency.user)
  const [fraction, alipay, card] = [await topUp('1000.5', 'stripe'), await topUp('1000', 'alipay'), await topUp('1500', 'stripe')]
  check('half a yen cannot be paid', fraction.body.code === 'invalid_top_up_amount', fraction.text)
  check('Alipay is refused with both currencies', alipay.body.code === 'currency_mismatch' && /CNY.*JPY/.test(alipay.body.detail), alipay.text)
  check('the currency stays while a top-up is open', (await call(agency, 'PUT', setting, { value: 'CNY' })).status === 422)
  const before = await balance(agency)
  const notify = (currency) => mock.notify(`http://127.0.0.1:${server.port}`, card.body.top_up_id, { currency })
  const statuses = [await notify('cny'), await notify('jpy')]
  check('a top-up is asked for and credited in yen', mock.payments.get(card.body.top_up_id).fen === 1500 && statuses.join() === '500,200' && (await balance(agency)) === before + 1500, statuses.join())
}

async function withOperator(currency, paidIn, check, parts) {
  const folder = newFolder('agency-currency')
  importLine(folder, { seats: 100, code: stationCodes, files: { 'network.toml': `name = "Drill line"\ncurrency = "${currency}"\nzone = "Asia/Shanghai"\n` } })
  const mock = await mockProviders(folder)
  const server = new Server(join(folder, 'data'), ...agencySettings, '--payments', mock.file)
  await server.start()
  const agency = new Agency(server)
  let agent
  try {
    await agency.open({ paidIn })
    agent = new Terminal(folder, await agency.newTerminal('A1'), server.port)
    agent.start()
    await agent.works()
    for (const part of parts) await part(check, { agency, server, mock })
  } finally {
    await agent?.stop('SIGKILL')
    agency.close()
    await server.stop()
    removeFolder(folder)
  }
}

export async function drill(check) {
  await withOperator('EUR', 10_000, check, [inEuros, afterUpgrade, afterRealChange])
  await withOperator('JPY', 50_000, check, [inYen])
}

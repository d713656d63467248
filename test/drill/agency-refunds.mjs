// Ticket refunds reach the agency user who paid, once, wherever the server dies between its two journals.
import { copyFileSync, mkdirSync, readdirSync, rmSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'
import { Caller } from './agency-caller.mjs'
import { Agency, agencySettings, fees, stationCodes, Terminal } from './agency-office.mjs'
import { day } from './client.mjs'
import { importLine, newFolder, removeFolder, Server } from './server.mjs'

export const title = 'agency-refunds: the payer is credited once, also across crashes'

const passengers = [{ name: '张三', idNo: 'E20000001', idType: 'PP' }, { name: '李四', idNo: 'E20000002', idType: 'PP' }]
const journey = { from: stationCodes(0), to: stationCodes(4), date: day(3), train: 'X1', class: 'O' }

async function poll(read, isFinal) {
  const deadline = Date.now() + 30_000
  let value = await read()
  while (!isFinal(value) && Date.now() < deadline) value = await pause(20).then(read)
  return value
}

function copySalesStores(from, to) {
  const stores = (folder) => readdirSync(folder).filter((name) => /^(journal|store)\./.test(name))
  mkdirSync(to, { recursive: true })
  for (const name of stores(to)) rmSync(`${to}/${name}`)
  for (const name of stores(from)) copyFileSync(`${from}/${name}`, `${to}/${name}`)
}

const taskRunner = (caller) => async (operation, parameters) => {
  const { taskId } = await caller.ask(operation, parameters)
  const status = async () => (await caller.ask('task_status', { task_id: taskId })).data
  return poll(status, ({ statusCode }) => ['DONE', 'FAILED'].includes(statusCode))
}

// The sales journal has a prepaid fare as a payment at a counter.
async function refundAtCounter(check, agency, run) {
  const { pnr } = (await run('book_pnr', { ...journey, passengers })).result
  await run('issue_ticket', { pnr })
  const before = Number((await agency.member()).balance)
  const path = `/api/v1/admin/counter/orders/${(await agency.orders())[0].order_id}`
  const { order, cash_paid_out, cash_due } = await agency.told('POST', `${path}/refunds`, {})
  const { movements } = await agency.told('GET', `${path}/cash`)
  check('a refund at the counter hands out no cash for a prepaid fare', cash_paid_out.amount === 0 && cash_due.amount === 0 && movements.length === 0)
  await poll(() => agency.told('GET', '/api/v1/admin/payouts'), ({ payouts }) => payouts.length === 0)
  const gained = Number((await agency.member()).balance) - before
  check('the payer is credited instead', gained > 0 && Math.abs(gained * 100 - order.refunded.amount) < 0.5, String(gained))
  const { days } = await agency.told('GET', '/api/v1/admin/cash-reconciliation')
  const kept = days.reduce((sum, each) => sum + each.agency_fares.amount, 0)
  const isApart = kept === order.total.amount - order.refunded.amount && !JSON.stringify(days).includes('publisher')
  check('the cash reconciliation has the fare on its own line', isApart, JSON.stringify(days))
}

async function cancelOnePassenger(check, agency, run) {
  const { pnr } = (await run('book_pnr', { ...journey, passengers })).result
  await run('issue_ticket', { pnr })
  const before = Number((await agency.member()).balance)
  const { result } = await run('cancel_passenger', { pnr, passengers: [{ name: '张三' }] })
  const refund = (await agency.orders())[0].refunded.amount / 100
  const gained = Number((await agency.member()).balance) - before + fees.other
  check('the payer gets the refund, though the office has a balance too', refund > 0 && gained === refund, `${gained} of ${refund}`)
  check('the result names the amount', Number(result.credited) === refund, JSON.stringify(result))
}

async function refundAcrossCrashes(check, agency, savedStores) {
  const { server } = agency
  const restart = async (meanwhile) => {
    await server.kill()
    meanwhile()
    await server.start()
    const due = async () => (await agency.told('GET', '/api/v1/admin/payouts')).payouts.length
    const left = await poll(due, (count) => count === 0)
    return { left, balance: Number((await agency.member()).balance) }
  }
  const before = Number((await agency.member()).balance)
  const [order] = await agency.orders()
  const { refunded } = await agency.told('POST', `/api/v1/orders/${order.order_id}/refunds`, {}, agency.buyer)
  const expected = before + (refunded.amount - order.refunded.amount) / 100

  const first = await restart(() => copySalesStores(server.data, savedStores))
  check('a refund made before a crash is credited after it', expected > before && first.left === 0 && first.balance === expected, JSON.stringify(first))
  // The older sales journal is what a crash between the credit and the payout's settlement leaves.
  const second = await restart(() => copySalesStores(savedStores, server.data))
  check('a credit whose settlement was lost is not repeated', second.left === 0 && second.balance === expected, JSON.stringify(second))
}

export async function drill(check) {
  const folder = newFolder('agency-refunds')
  importLine(folder, { seats: 100, code: stationCodes })
  const server = new Server(`${folder}/data`, ...agencySettings)
  await server.start()
  const agency = new Agency(server)
  let agent, caller
  try {
    await agency.open()
    const key = await agency.newKey('hmac')
    caller = new Caller(server.port, 'publisher', key, '')
    agent = new Terminal(folder, await agency.newTerminal('A1'), server.port)
    agent.start()
    await agent.works()
    await refundAtCounter(check, agency, taskRunner(caller))
    await cancelOnePassenger(check, agency, taskRunner(caller))
    await agent.stop()
    await refundAcrossCrashes(check, agency, `${folder}/saved`)
  } finally {
    await agent?.stop('SIGKILL')
    caller?.close()
    agency.close()
    await server.stop()
  }
  const verified = server.verify()
  check('both journals verify', verified.clean, verified.out + verified.err)
  removeFolder(folder)
}

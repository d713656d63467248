// Rail tasks sell the operator's fares, extras and passenger types, and change tickets, through the ready-made terminal.
import { setTimeout as pause } from 'node:timers/promises'
import { Clock, removeClockFiles } from '../compat/lib/clock.mjs'
import { Caller, newId, signedHeaders } from './agency-caller.mjs'
import { Agency, agencySettings, fees, stationCodes, Terminal } from './agency-office.mjs'
import { Callbacks } from './callbacks.mjs'
import { day } from './client.mjs'
import { until } from './disrupted-agency.mjs'
import { importLine, newFolder, removeFolder, Server } from './server.mjs'

export const title = 'agency-changes: tasks book with options, change and refund, and older terminals get none of them'

const admin = '/api/v1/admin/agency'
const ride = { from: stationCodes(0), to: stationCodes(4), date: day(3), train: 'X1', class: 'O' }
const hostDay = ride.date.slice(8) + new Date(ride.date).toUTCString().slice(8, 11).toUpperCase()
const person = (name, n, more) => ({ name, idNo: `E${20_000_000 + n}`, idType: 'PP', ...more })
const show = (...values) => JSON.stringify(values)
const files = {
  'passengers.csv': 'type,percent\nadult,100\nchild,50\nsenior,70\n',
  'products.toml': `[[product]]
code = "trade"
name_zh = "代理价"
percent = 80
channels = ["agency"]
[[product]]
code = "flex"
name_zh = "灵活票"
percent = 120
[[product]]
code = "meal"
kind = "extra"
category = "other"
name_zh = "盒饭"
amount = 3000
per_ticket_max = 2
`,
}

function residentId(year) {
  const digits = `110101${year}0101001`
  const sum = [...digits].reduce((total, digit, i) => total + digit * (2 ** (17 - i) % 11), 0)
  return digits + '10X98765432'[sum % 11]
}

// A terminal's signed calls.
async function ownTerminal(agency, pid) {
  const { id, code } = await agency.newTerminal(pid)
  const { secret } = (await agency.client.call('POST', '/api/v1/agent/enrol', { body: { code } })).body.data
  const call = async (target, fields) => {
    const body = JSON.stringify(fields)
    return (await agency.client.call('POST', target, { body, headers: signedHeaders({ target, body, key: id, secret, id: newId() }) })).body.data
  }
  return {
    id,
    register: (features) => call('/api/v1/agent/register', { version: '1', system: 'drill', features }),
    take: () => call('/api/get_task', { wait: 20 }),
    type: (text) => call('/api/v1/agent/host/commands', { text }),
    report: ({ taskId, leaseId }, fields) => call('/api/report_result', { task_id: taskId, leaseId, ...fields }),
  }
}

function sceneOf(agency, caller) {
  const ended = async (taskId) => {
    for (const deadline = Date.now() + 30_000; ; await pause(20)) {
      const { data } = await caller.ask('task_status', { task_id: taskId })
      if (['DONE', 'FAILED', 'MANUAL'].includes(data.statusCode) || Date.now() > deadline) return data
    }
  }
  const run = async (operation, parameters) => {
    const answer = await caller.ask(operation, parameters)
    return answer.code === 0 ? ended(answer.taskId) : answer
  }
  const balance = async () => Number((await agency.member()).balance)
  // With what it took from the balance, apart from the fee of a successful task.
  const costing = async (work) => {
    const before = await balance()
    const said = (await work()) ?? {}
    return { ...said, cost: before - (await balance()) - (said.code === 0 ? fees.other : 0) }
  }
  return { agency, caller, ended, run, costing }
}

async function olderTerminal(check, { caller, run }, old) {
  await old.register()
  const refused = [await run('change_ticket', { ...ride, pnr: 'KQ7F3M' }), await run('book_pnr', { ...ride, passengers: [person('张三', 1, { type: 'CHD' })] }), await run('cancel_pnr', { pnr: 'KQ7F3M', refund: true })]
  check('tasks that no terminal understands are refused at once', refused.every(({ code }) => code === 42212), show(refused))
  const wrong = [{ product: 'A^B' }, { passengers: [person('张三', 1, { type: 'INF' })] }, { passengers: [person('张三', 1, { extras: 'MEAL' })] }]
  const answers = await Promise.all(wrong.map((each) => caller.ask('book_pnr', { ...ride, passengers: [person('张三', 1)], ...each })))
  check('malformed options are refused with their field', answers.every(({ code, msg }) => code === 40001 && /product|passengers/.test(msg)), show(answers))
}

async function options(check, { agency, run }) {
  const { result } = await run('query_av', { from: ride.from, to: ride.to, date: ride.date, train: 'X1' })
  const [{ classes, extras, status }] = result.lines
  const trade = classes[0].fares.find(({ product }) => product === 'trade')
  check('a search lists the fare for agencies, the extras and the types', trade?.price === '160.00' && extras[0]?.code === 'meal' && result.passenger_types.includes('senior') && status === 'on_time', show(result))

  const fareOf = async (more, ...passengers) => {
    const said = await run('book_pnr', { ...ride, ...more, passengers })
    return said.code === 0 ? Number(said.result.fare) : said
  }
  const child = { name: '周小宝', idNo: residentId(ride.date.slice(0, 4) - 7) }
  const fares = [
    await fareOf({}, person('张三', 1), { ...child, type: 'CHD' }),
    await fareOf({ date: day(5) }, person('张三', 1), child),
    await fareOf({ product: 'trade' }, person('李四', 2, { extras: ['meal', 'MEAL'] })),
    await fareOf({}, person('婴儿', 3, { type: 'INF' }), person('王五', 4, { type: 'senior' })),
  ]
  check('a child by type or by number, a fare with extras, and a senior with an infant pay their prices', show(fares) === show([300, 300, 220, 140]), show(fares))
  await agency.told('POST', '/api/v1/admin/promo-codes', { code: 'SPRING', percent_off: 25 })
  const reduced = await fareOf({ promoCode: 'spring' }, person('赵六', 5))
  check('a promo code is applied', reduced === 150, show(reduced))
  const unknown = await fareOf({ product: 'gold' }, person('孙七', 6))
  check('an unknown fare fails the task', unknown.code === 42208, show(unknown))
}

async function ticketed({ run }, ...passengers) {
  const { pnr } = await run('book_pnr', { ...ride, passengers })
  await run('issue_ticket', { pnr })
  return pnr
}

async function changeAndRefund(check, scene) {
  const { agency, run, costing } = scene
  const pnr = await ticketed(scene, person('甲', 11), person('乙', 12))
  const change = (more) => costing(() => run('change_ticket', { ...ride, pnr, train: 'X2', product: 'flex', passengers: [{ name: '乙' }], ...more }))
  const quoted = await change()
  const price = Number(quoted.result?.price)
  check('above its limit a change costs nothing, and names the price', quoted.code === 42203 && price >= 40 && quoted.cost === 0, show(quoted))
  const changed = await change({ maxFare: 500 })
  check('the hold pays the surcharge, and the office nothing', changed.cost === price && Number(changed.result.to_pay) === price && (await agency.balance()) === 0, show(changed))
  const rides = changed.result.journeys?.map(({ train, names }) => `${train} ${names}`).sort()
  check('only that passenger has changed', show(rides) === show(['X1 甲', 'X2 乙']), show(rides))
  const again = await change({ maxFare: 500 })
  check('the same change is not made twice', again.code === 42211 && again.cost === 0, show(again))

  const cheaper = await change({ product: 'trade', passengers: [{ name: '甲' }] })
  check('a cheaper fare credits its refund', cheaper.cost < 0 && -cheaper.cost === Number(cheaper.result.refund) && -cheaper.cost === Number(cheaper.result.credited), show(cheaper))
  const cancelled = await costing(() => run('cancel_passenger', { pnr, passengers: [{ name: '甲' }, { name: '乙' }] }))
  check('the refund returns the fare and the surcharge', cancelled.cost < 0 && -cancelled.cost === Number(cancelled.result.refund) && -cancelled.cost === Number(cancelled.result.credited), show(cancelled))
  const payouts = await agency.told('GET', '/api/v1/admin/payouts')
  check('and nothing stays due', payouts.payouts.length === 0 && (await agency.balance()) === 0, show(payouts))
}

async function fromText(check, scene) {
  const { agency, run, costing } = scene
  const proposed = (text) => agency.told('POST', '/api/v1/task-proposals', { text }, agency.user)
  const take = async (text, more) => {
    const [{ type, params }] = (await proposed(text)).proposals
    return costing(() => run(type, { ...params, ...more }))
  }
  const booked = await take('订 代理价 张三 E20000031 老人票 两份盒饭，李四 E20000032', ride)
  check("a text books the operator's fare, type and extra", Number(booked.result?.fare) === 112 + 60 + 160, show(booked))
  const { proposals, question } = await proposed('订 张三 带自行车')
  check('what is not sold is asked about beside the booking', question?.code === 'not_offered' && proposals[0]?.type === 'book_pnr', show(proposals, question))
  const released = await take(`${booked.pnr} 全部退票`)
  check('refunding everybody releases a PNR without tickets', released.result?.status === 'CANCELLED' && released.cost === 0, show(released))

  const pnr = await ticketed(scene, person('王五', 33), person('赵六', 34), person('婴儿', 35, { type: 'INF' }))
  const changed = await take(`${pnr} 改签到${ride.date}`, { ...ride, train: 'X2', maxFare: 500 })
  check('a text changes the tickets', changed.result?.journeys?.every(({ train }) => train === 'X2'), show(changed))
  const refused = [await run('cancel_pnr', { pnr }), await run('cancel_pnr', { pnr, refund: 'false' }), await run('cancel_pnr', { pnr, refund: 'yes' })]
  check('a ticketed PNR is not cancelled unless its refund is asked for', refused[0].result?.code === 'ticketed' && refused[1].result?.code === 'ticketed' && refused[2].code === 40001, show(refused))
  const refunded = await take(`${pnr} 全部退票`)
  check('a text refunds everybody', refunded.result?.status === 'REFUNDED' && refunded.cost < 0 && -refunded.cost === Number(refunded.result.credited), show(refunded))
  const again = await take(`${pnr} 全部退票`)
  check('and only once', again.statusCode === 'FAILED' && again.cost === 0, show(again))
}

async function refundWithoutRight(check, { agency, run }) {
  const { operations } = await agency.member()
  const allow = (list) => agency.told('PUT', `${admin}/members/publisher`, { types: list })
  await allow(operations.filter((each) => each !== 'cancel_passenger'))
  const refused = await run('cancel_pnr', { pnr: 'KQ7F3M', refund: true })
  await allow(operations)
  check('who may not refund a passenger may not refund everybody', refused.code === 40301, show(refused))
}

async function typeChange(own, pnr, train, product) {
  let screen
  for (const text of ['IG', 'SI:AAA001', `RT${pnr}`, `SS:${train}/O/${hostDay}/AAAEEE/1`, `FB:${product}`, 'TRI:D']) screen = await own.type(text)
  return screen
}

async function misreportedChanges(check, scene, own) {
  const { agency, caller, ended, costing } = scene
  const [first, second] = [await ticketed(scene, person('丙', 13)), await ticketed(scene, person('丁', 14))]
  await agency.told('PUT', `${admin}/terminals/${own.id}`, { mode: 'active' })
  await own.register(['change_ticket', 'of_a_later_release'])
  const { features } = await agency.told('GET', `${admin}/terminals/${own.id}`)
  check('staff see what a terminal has declared', show(features) === show(['change_ticket']), show(features))
  const change = (pnr, train, product, maxFare, report) => costing(async () => {
    await caller.ask('change_ticket', { ...ride, pnr, train, product, maxFare, terminal_id: own.id })
    const task = await own.take()
    const screen = await typeChange(own, pnr, train, product)
    await own.report(task, report)
    return { ...(await ended(task.taskId)), screen }
  })
  const above = await change(first, 'X2', 'flex', 1, { status: 'FAILED' })
  check('the host takes no more than the hold', above.screen.code === 'quote_outdated' && above.cost === 0, show(above))
  const denied = await change(first, 'X2', 'flex', 500, { status: 'FAILED' })
  check('a paid change is charged though its terminal denies it', denied.statusCode === 'DONE' && denied.cost > 0 && denied.cost === Number(denied.screen.data.to_pay), show(denied))
  const inflated = await change(second, 'X2', 'standard', 500, { status: 'DONE', fare: '499' })
  check('a reported surcharge does not count at this host', inflated.statusCode === 'DONE' && inflated.cost === Number(inflated.screen.data.to_pay), show(inflated))
}

async function whichTaskPays(check, { agency, caller, ended, costing }, own, pnr, unpaid) {
  await agency.told('PUT', '/api/v1/admin/balances/buyer', { balance: 100_000, was: 0 })
  await agency.told('PUT', `${admin}/terminals/${own.id}`, { slots: 2 })
  const begin = async (operation, more) => {
    await caller.ask(operation, { pnr, maxFare: 500, ...more, terminal_id: own.id })
    return own.take()
  }
  const pay = () => typeChange(own, pnr, 'X2', 'flex')
  const refused = [await pay()]
  const changes = [await begin('change_ticket', ride), await begin('change_ticket', { ...ride, train: 'X2' })]
  refused.push(await pay())
  await own.report(changes[0], { status: 'FAILED' })
  check('a terminal pays for no change without a task, or with two', refused.every(({ code }) => code === 'not_payable') && (await agency.balance()) === 100_000, show(refused))
  const paid = await pay()
  await own.report(changes[1], { status: 'DONE' })
  check('the one that is left pays', paid.code === 'ok' && (await ended(changes[1].taskId)).statusCode === 'DONE' && (await agency.balance()) === 100_000, show(paid))
  const ticket = paid.data.tickets?.find(({ train }) => train === 'X2').number
  const refunded = await costing(() => agency.type(`SI:AAA001^TRFD:TN/${ticket}/D`).then((screen) => ({ screen })))
  check("a user's own refund at the host is credited at once", refunded.screen.code === 'ok' && refunded.cost < 0, show(refunded))

  const both = [await begin('change_ticket', { ...ride, pnr: unpaid }), await begin('issue_ticket', { pnr: unpaid })]
  await own.type(`IG^RT${unpaid}^ETDZ:1`)
  for (const task of both) await own.report(task, { status: 'FAILED' })
  const states = [(await ended(both[0].taskId)).statusCode, (await ended(both[1].taskId)).statusCode]
  check('tickets are paid by the ticketing task, not by a change', states.join() === 'FAILED,DONE', show(states))
}

async function cancelledAfterTicketing(check, scene) {
  const { agency, run, costing } = scene
  const { pnr, result } = await run('book_pnr', { ...ride, date: day(9), passengers: [person('庚', 17)] })
  await run('issue_ticket', { pnr })
  const [{ departure_id: departure }] = (await run('query_av', { from: ride.from, to: ride.to, date: day(9), train: 'X1' })).result.lines
  const { cost } = await costing(async () => {
    await agency.told('POST', `/api/v1/admin/departures/${departure}/cancel`, {})
    const notices = async () => (await agency.told('GET', `/api/v1/agency/disruptions?reference=${pnr}`, undefined, agency.user)).disruptions
    await until('the notice of the refund', async () => (await notices()).some(({ details }) => details.event === 'refunded'))
  })
  check('whoever is told of a refund finds the money', cost === -Number(result.fare), show(cost, result))
}

// A change that its terminal has paid for and never reported, until the engine has forgotten the payment.
async function forgottenPayment(check, { agency, caller }, own, pnr) {
  const { server } = agency
  await agency.told('PUT', `${admin}/settings/leases.length`, { value: '15' }) // the shortest
  await caller.ask('change_ticket', { ...ride, pnr, train: 'X2', product: 'flex', maxFare: 500, terminal_id: own.id })
  const path = `${admin}/tasks/${(await own.take()).taskId}`
  const screen = await typeChange(own, pnr, 'X2', 'flex')
  const clock = new Clock(Date.now())
  for (const days of [15, 15]) {
    await server.stop()
    removeClockFiles(server.process.pid)
    clock.advance(days * 86_400_000)
    server.env = clock.environment()
    await server.start()
    agency.staff = await agency.client.signIn('head')
    await agency.told('GET', '/api/v1/admin/payouts')
  }
  await until('the orders leave the engine', async () => (await server.metric('orders_in_memory')) === 0)
  await until('the change waits for staff', async () => ['UNCERTAIN', 'MANUAL'].includes((await agency.told('GET', path)).state))
  const settle = (verdict) => agency.client.call('POST', `${path}/settle`, { body: { verdict, reason: 'looked', ...(verdict === 'done' && { fare: '0' }) }, token: agency.staff, key: verdict })
  const [denied, done] = [await settle('not_done'), await settle('done')]
  const task = await agency.told('GET', path)
  check('a month later a paid change cannot be denied, and is charged', denied.body?.field === 'verdict' && done.status < 300 && Number(task.fare_paid) === Number(screen.data.to_pay), show(denied.text, done.text, task))
}

async function atAnotherHost(check, { agency, caller, ended, costing }, own) {
  const did = (operation, parameters, report) => costing(async () => {
    await caller.ask(operation, { pnr: 'HX4R2T', ...parameters, terminal_id: own.id })
    const task = await own.take()
    await own.report(task, { status: 'DONE', ...report })
    return { ...(await ended(task.taskId)), taskId: task.taskId }
  })
  await did('issue_ticket', { maxFare: 200 }, { fare: '200', tickets: 1 })
  const changed = await did('change_ticket', { ...ride, maxFare: 100 }, { fare: '60' })
  const cancelled = await did('cancel_pnr', {}, { result: { refund: '999' } })
  check('at another host the reported surcharge is charged, and can be refunded with the fare', changed.cost === 60 && cancelled.cost === -260, show(changed, cancelled))

  const refundsOf = async (...tasks) => {
    const { funds } = await agency.told('GET', `${admin}/funds?kind=fare_refund`)
    return show(tasks.map(({ taskId }) => funds.filter(({ task_id: id }) => id === taskId).reduce((sum, { amount }) => sum + Number(amount), 0)))
  }
  const paid = [await did('issue_ticket', { pnr: 'HX4R2V', maxFare: 100 }, { fare: '100', tickets: 1 }), await did('change_ticket', { ...ride, pnr: 'HX4R2V', maxFare: 20 }, { fare: '20' })]
  await did('cancel_pnr', { pnr: 'HX4R2V' }, { result: { refund: '50' } })
  check('the newest payment is refunded first', (await refundsOf(...paid)) === show([30, 20]), await refundsOf(...paid))

  const issued = await did('issue_ticket', { pnr: 'HX4R2W', maxFare: 100 }, { fare: '100', tickets: 1 })
  const inReview = await did('change_ticket', { ...ride, pnr: 'HX4R2W', maxFare: 10 }, { fare: '20' })
  await did('cancel_pnr', { pnr: 'HX4R2W' }, { result: { refund: '115' } })
  const settle = () => agency.client.call('POST', `${admin}/tasks/${inReview.taskId}/settle`, { body: { verdict: 'done', fare: '20', reason: 'looked' }, token: agency.staff, key: newId() })
  const settled = [await settle(), await settle()]
  const late = await refundsOf(issued, inReview)
  check('a surcharge that staff charge after the cancellation gets the rest of its refund, once', inReview.statusCode === 'MANUAL' && late === show([100, 15]), show(late, inReview, settled.map(({ text }) => text)))
}

async function deepCallback(check, { agency }) {
  const callbacks = new Callbacks()
  await callbacks.open()
  const key = await agency.newKey('raw')
  const caller = new Caller(agency.server.port, 'publisher', key, callbacks.urlFor('raw', key))
  try {
    const { result } = await callbacks.of((await caller.ask('query_av', { from: ride.from, to: ride.to, date: ride.date })).taskId)
    check('a signed callback carries the fares', result.lines[0].classes[0].fares.length === 3 && callbacks.heard[0].isSigned, show(result))
  } finally {
    caller.close()
    callbacks.close()
  }
}

async function cancelledTrain(check, { agency, run }) {
  const listed = async () => (await run('query_av', { from: ride.from, to: ride.to, date: day(7) })).result.lines
  const [first, second] = await listed()
  await agency.told('POST', `/api/v1/admin/departures/${first.departure_id}/cancel`, {})
  await agency.told('POST', `/api/v1/admin/departures/${second.departure_id}/delay`, { minutes: 25 })
  const after = (await listed()).map(({ status, delay_minutes }) => [status, delay_minutes])
  check('a search tells a cancelled train and a late one', show(after) === show([['cancelled', null], ['delayed', 25]]), show(after))
}

export async function drill(check) {
  const folder = newFolder('agency-changes')
  importLine(folder, { seats: 100, services: 2, code: stationCodes, files })
  const server = new Server(`${folder}/data`, ...agencySettings, '--clock-gap-days', '0')
  await server.start()
  const agency = new Agency(server)
  let agent, caller
  try {
    await agency.open({ buyerBalance: 0 })
    caller = new Caller(server.port, 'publisher', await agency.newKey('hmac'), '')
    const scene = sceneOf(agency, caller)
    const own = await ownTerminal(agency, 'B1')
    await olderTerminal(check, scene, own)
    await agency.told('PUT', `${admin}/terminals/${own.id}`, { mode: 'quiet' })
    agent = new Terminal(folder, await agency.newTerminal('A1'), server.port)
    agent.start()
    await agent.works()
    await options(check, scene)
    await deepCallback(check, scene)
    await changeAndRefund(check, scene)
    await fromText(check, scene)
    await refundWithoutRight(check, scene)
    await cancelledTrain(check, scene)
    await cancelledAfterTicketing(check, scene)
    const spare = [await ticketed(scene, person('戊', 15)), await ticketed(scene, person('己', 16))]
    const { pnr: unpaid } = await scene.run('book_pnr', { ...ride, passengers: [person('辛', 18)] })
    await misreportedChanges(check, scene, own)
    await atAnotherHost(check, scene, own)
    await whichTaskPays(check, scene, own, spare[0], unpaid)
    await agent.stop()
    await forgottenPayment(check, scene, own, spare[1])
  } finally {
    await agent?.stop('SIGKILL')
    caller?.close()
    agency.close()
    await server.stop()
    removeClockFiles(server.process.pid)
  }
  const verified = server.verify()
  check('both journals verify', verified.clean, verified.out + verified.err)
  removeFolder(folder)
}

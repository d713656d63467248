// Air offices on a server without a timetable: the first run, flight parameters, fares and the choice of terminals.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { Caller, newId, signedHeaders } from './agency-caller.mjs'
import { Agency, stationCodes } from './agency-office.mjs'
import { day } from './client.mjs'
import { importLine, newFolder, removeFolder, run, Server } from './server.mjs'

export const title = 'agency-air: flights on a server without a timetable'

const admin = '/api/v1/admin/agency'
const password = 'a long first password'
const outbound = { from: 'PEK', to: 'SHA', date: day(3), airline: 'CA', flight: 'CA1501', cabin: 'Y' }
const inbound = { from: 'SHA', to: 'PEK', date: day(9), airline: '3U', flight: '3U8888' }
const passengers = [{ name: 'MÜLLER/ANNA', idType: 'PP', idNo: 'C01X00T47', type: 'ADT' }, { name: '张小宝', type: 'INF', birthday: day(-200) }]
// Its keys are sorted, so the terminal must get exactly this text.
const extra = '{"a":[1.10,1234.56,-0.0,1e300,123456789012345678901234567890,null,true],"b":{"c":{"d":{"e":{"备注":"靠窗 ✈ \\"1\\""}}}}}'
const withExtra = (fields) => JSON.stringify(fields).replace('"EXTRA"', () => extra)

async function post(client, target, body, key, secret) {
  return client.call('POST', target, { body, headers: signedHeaders({ target, body, key, secret, id: newId() }) })
}

async function addTerminal(agency, details) {
  const { terminal_id: id } = await agency.told('POST', `${admin}/terminals`, details)
  const { code } = await agency.told('POST', `${admin}/terminals/${id}/invitation`)
  const { secret } = (await agency.client.call('POST', '/api/v1/agent/enrol', { body: { code } })).body.data
  const call = (target, fields) => post(agency.client, target, JSON.stringify(fields), id, secret)
  return {
    id,
    // Does its next task, and returns it with the text that it came as; null if there is none.
    async work(report = {}) {
      const { body, text } = await call('/api/get_task', {})
      if (body.code !== 0) throw new Error(text)
      if (body.data) await call('/api/report_result', { task_id: body.data.taskId, leaseId: body.data.leaseId, status: 'DONE', result: {}, ...report })
      return body.data && { ...body.data, text }
    },
    host: (text) => call('/api/v1/agent/host/commands', { text }),
  }
}

async function firstRun(check, server, agency) {
  const { client } = agency
  const token = server.output.match(/^ {2}http:\/\/\S+\/agency\/setup#token=([\w-]{43})$/m)?.[1]
  check('the link leads to the agency console, and the log has no warning', token && !/ warning /.test(server.output), server.output)
  const settings = (await client.call('GET', '/api/v1/settings')).body
  check('it is ready and says that it is agency-only', (await client.call('GET', '/readyz')).status === 200 && settings.agency_only)
  const leads = await Promise.all(['/', '/console', '/console/setup'].map(async (path) => (await client.call('GET', path)).headers.location))
  check('the shop and the console lead to it', leads.join() === '/agency,/agency,/agency/setup', leads.join())
  await agency.told('POST', '/api/v1/setup/administrator', { token, username: 'owner', password, email: 'owner@example.org' })
  agency.staff = (await agency.told('POST', '/api/v1/sessions', { username: 'owner', password })).token
  const office = await agency.told('PUT', `${admin}/offices/PEK099`, { name: '北京', kind: 'air' })
  check('an air office needs no station and no buyer', office.kind === 'air' && office.station === '' && office.buyer === '', JSON.stringify(office))
  await agency.told('PUT', `${admin}/settings/members.outside_pnrs_allowed`, { value: 'true' })
  await agency.told('POST', `${admin}/members`, { username: 'agent', password, offices: ['PEK099'] })
  agency.user = (await agency.told('POST', '/api/v1/sessions', { username: 'agent', password })).token
  await agency.told('POST', `${admin}/prices`, { charged: 'on_success', tiers: [{ from: 0, fee: '1' }] })
  await agency.told('POST', `${admin}/members/agent/funds`, { kind: 'recharge', amount: '5000', remark: 'cash' })
}

async function parameters(check, { agency, caller, native, first, rawKey }) {
  const typed = {
    segments: [{ from: 'pek', to: 'ＳＨＡ', date: outbound.date.replaceAll('-', '/'), flight: 'ca 1501', cabin: 'y' }, { ...inbound, airline: '3u', flight: 8888, cabin: null }],
    passengers: [{ name: ' MÜLLER／ANNA ', idType: 'PP', idNo: 'c01x 00t47', birthday: '' }, { ...passengers[1], type: 'inf' }],
  }
  await caller.ask('book_pnr', typed)
  const booked = await first.work({ result: { pnr: 'HX3K9', fare: 1234.56 } })
  check('a booking as agents type it arrives in one form', isDeepStrictEqual(booked.params, { kind: 'air', segments: [outbound, inbound], passengers }), booked.text)

  await post(agency.client, '/api/query_av', withExtra({ ...outbound, extra: 'EXTRA' }), rawKey.api_key, rawKey.secret)
  const queried = await first.work()
  check('one flight arrives as a segment, and extra unchanged', isDeepStrictEqual(queried.params.segments, [outbound]) && queried.text.includes(`"extra":${extra}`), queried.text)
  const task = { type: 'issue_ticket', params: { pnr: 'QQ1111', extra: 'EXTRA' } }
  const { task_id: failed } = (await native('/tasks', withExtra(task))).body
  const tried = await first.work({ status: 'FAILED' })
  await agency.told('POST', `${admin}/tasks/${failed}/retry`, { reason: 'once more' })
  check('extra is unchanged from the native API and in a retry', [tried, await first.work()].every((each) => each?.text.includes(`"extra":${extra}`)), tried.text)
  const schedule = await native('/agency/schedules', withExtra({ name: 'nightly', times: '0 3 * * *', on: false, task: { type: 'query_av', params: { segments: [outbound], extra: 'EXTRA' } } }))
  check('a schedule takes flights', schedule.status === 201 && schedule.body.task.params.segments[0].flight === 'CA1501', schedule.text)

  for (const [type, given, expected] of [
    ['extract_pnr', { pnr: 'hx3k9' }, { pnr: 'HX3K9' }],
    ['extract_ticket_no', { pnr: '2QX7AB', office: 'pek099' }, { pnr: '2QX7AB', office: 'PEK099' }],
    ['authorize_pnr', { pnr: 'HX3K9', office: 'bjsca0123' }, { pnr: 'HX3K9', office: 'BJSCA0123' }],
    ['cancel_passenger', { pnr: 'HX3K9', passengers: [{ name: 'LI/NA', ticketNo: '9991234567890' }] }, { pnr: 'HX3K9', passengers: [{ name: 'LI/NA', ticketNo: '999-1234567890' }] }],
    ['cancel_pnr', { pnr: 'KQ7F3M' }, { pnr: 'KQ7F3M' }],
  ]) {
    const answer = await caller.ask(type, given)
    check(`${type} reaches the terminal`, isDeepStrictEqual((await first.work())?.params, { kind: 'air', ...expected }), answer.msg)
  }

  const booking = { ...outbound, passengers }
  const wrong = [
    ['from', { ...booking, from: '北京' }],
    ['to', { ...booking, to: 'pek' }],
    ['date', { ...booking, date: '2026-02-30' }],
    ['flight', { ...booking, airline: null, flight: '1501' }],
    ['airline', { ...booking, airline: 'MU' }],
    ['segments[1].flight', { passengers, segments: [outbound, { ...inbound, flight: '' }] }],
    ['from', { ...booking, segments: [outbound] }],
    ['passengers[0].type', { ...booking, passengers: [{ name: 'A/B', type: 'DOG' }] }],
    ['passengers[1].birthday', { ...booking, passengers: [passengers[0], { name: 'A/B', birthday: '12' }] }],
    ['extra', { ...booking, extra: [1] }],
    ['extra', { ...booking, extra: { a: { b: { c: { d: { e: {} } } } } } }],
    ['extra', { ...booking, extra: '{"a":1e400}' }],
    ['extra', { ...booking, extra: '{"a":{"b":[-1e400]}}' }],
    ['kind', { ...booking, kind: 'sea' }],
    ['seat', { ...booking, seat: '12A' }],
  ]
  const misnamed = []
  for (const [field, params] of wrong) {
    const [signed, quoted] = [await caller.ask('book_pnr', params), await native('/task-quotes', { type: 'book_pnr', params })]
    if (signed.code !== 40001 || !signed.msg.endsWith(`: ${field}`) || quoted.body.field !== `params.${field}`) misnamed.push(`${field}: ${signed.msg} ${quoted.text}`)
  }
  check('refusals name their field', misnamed.length === 0, misnamed.join('\n'))
}

async function fares(check, { agency, caller, first }) {
  const balance = async () => Number((await agency.member()).balance)
  async function costOf(type, params, report) {
    const before = await balance()
    const { taskId } = await caller.ask(type, params)
    const { params: { maxFare } } = await first.work(report)
    const { statusCode } = (await caller.ask('task_status', { task_id: taskId })).data
    return `${statusCode} ${maxFare} ${(before - (await balance())).toFixed(2)}`
  }
  for (const [what, expected, ...task] of [
    ['the fare of our booking is the limit', 'DONE 1234.5600 1201.00', 'issue_ticket', { pnr: 'HX3K9' }, { fare: '1200' }],
    ['a refund is credited', 'DONE undefined -99.50', 'cancel_passenger', { pnr: 'HX3K9', passengers }, { result: { refund: 100.5 } }],
    ['a fare without a limit waits for staff', 'MANUAL undefined 1.00', 'issue_ticket', { pnr: 'MM2222' }, { fare: '900' }],
    ['a booking costs only its price', 'DONE undefined 1.00', 'book_pnr', { ...outbound, passengers }, { result: { pnr: 'MM3333', fare: 900 } }],
    ['maxFare 0 does not avoid a known fare', 'DONE 900.0000 901.00', 'issue_ticket', { pnr: 'MM3333', maxFare: 0 }, { fare: '900' }],
    ['a fare above maxFare waits for staff', 'MANUAL 800.0000 801.00', 'issue_ticket', { pnr: 'MM4444', maxFare: 800 }, { fare: '900' }],
  ]) {
    const cost = await costOf(...task)
    check(what, cost === expected, cost)
  }
}

async function terminalChoice(check, { caller, first, second }) {
  const takers = async () => [await first.work(), await second.work()].map((task) => (task ? 1 : 0)).join('')
  const taken = []
  for (const choice of [{ terminal_id: Number(second.id) }, { terminal_id: second.id }, { terminal_ids: [second.id] }, { group: 'night' }, { terminals: first.id }]) {
    await caller.ask('query_av', { ...outbound, ...choice })
    taken.push(await takers())
  }
  check('the chosen terminal or group does it', taken.join() === '01,01,01,01,10', taken.join())
  const id = newId()
  const anyOf = await caller.ask('query_av', { ...outbound, terminal_ids: `${first.id}, ${second.id}` }, id)
  check('one of several does it', ['10', '01'].includes(await takers()))
  const again = await caller.ask('query_av', { ...outbound, terminals: [Number(second.id), first.id] }, id)
  const other = await caller.ask('query_av', { ...outbound, terminal_id: first.id }, id)
  check('the same choice is the same request, another is not', again.replayed && again.taskId === anyOf.taskId && other.code === 40901, JSON.stringify([again, other]))

  const { taskId } = await caller.ask('query_av', { ...outbound, terminal_ids: [first.id, second.id], for_each: true })
  check('with for_each all do it', (await takers()) === '11')
  const whole = (await caller.ask('task_status', { task_id: taskId })).data
  const parts = await Promise.all(whole.parts.map(async (part) => (await caller.ask('task_status', { task_id: part })).data.terminalId))
  check('task_status leads to each part', whole.statusCode === 'DONE' && parts.join() === [first.id, second.id].join(), JSON.stringify(whole))

  const signed = caller.drawUp('query_av', { ...outbound, terminal_id: first.id })
  const forged = await caller.send({ ...signed, body: JSON.stringify({ ...JSON.parse(signed.body), terminal_id: second.id }) })
  const codes = [forged.code]
  for (const choice of [{ terminal_id: 999 }, { terminal_id: 'x' }, { terminal_ids: [] }, { terminal_id: first.id, terminals: first.id }, { for_each: true }]) {
    codes.push((await caller.ask('query_av', { ...outbound, ...choice })).code)
  }
  check('a changed, unknown or unclear choice is refused', codes.join() === '40101,40301,40001,40001,40001,40001', codes.join())
}

async function bothKinds(check, { agency, caller, first, second }) {
  const train = { from: 'AAA', to: 'BBB', date: day(3), train: 'X1' }
  const put = (office, body) => agency.client.call('PUT', `${admin}/offices/${office}`, { token: agency.staff, body })
  check('a train needs a rail office', (await caller.ask('query_av', train)).code === 40302)
  await agency.told('PUT', `${admin}/offices/AAA001`, { name: 'rail', station: 'AAA', buyer: 'owner' })
  await agency.told('PUT', `${admin}/offices/AAA001/users/agent`, {})
  await caller.ask('query_av', train)
  check('no air terminal gets a train', !(await first.work()) && !(await second.work()))
  const underTask = await put('AAA001', { kind: 'air' })
  const rail = await addTerminal(agency, { office: 'AAA001', pid: 'R1' })
  check('the rail terminal gets it as before', isDeepStrictEqual((await rail.work())?.params, train))
  const underTerminal = await put('AAA001', { kind: 'air' })
  check('the kind cannot change under tasks or terminals', /unfinished tasks/.test(underTask.text) && /has terminals/.test(underTerminal.text), underTask.text + underTerminal.text)
  await put('CAN001', { name: 'unused', kind: 'air' })
  const changes = [(await put('CAN001', { kind: 'rail' })).body.field, (await put('CAN001', { kind: 'rail', station: 'CAN' })).body.buyer]
  check('that of an unused office can', changes.join() === 'station,owner', changes.join())

  const kinds = async (path, list, name) => (await agency.told('GET', `/api/v1/${path}`, undefined, agency.user))[list].map((each) => each[name]).join()
  check('own lists say the kind', (await kinds('offices', 'offices', 'kind')) === 'rail,air' && (await kinds('terminals', 'terminals', 'office_kind')) === 'rail,air,air')

  const went = []
  for (const [type, params] of [
    ['query_av', { from: 'PEK', to: 'SHA', date: day(3) }],
    ['extract_pnr', { pnr: 'HX3K9' }],
    ['extract_pnr', { pnr: 'KQ7F3M', kind: 'air' }],
    ['extract_pnr', { pnr: 'KQ7F3M', office: 'AAA001' }],
    ['extract_pnr', { pnr: 'KQ7F3M', terminal_id: rail.id }],
    ['extract_pnr', { pnr: 'KQ7F3M' }],
    ['query_av', { ...outbound, terminal_id: rail.id }],
    ['query_av', { ...outbound, office: 'AAA001' }],
  ]) {
    const { code, msg } = await caller.ask(type, params)
    went.push(code !== 0 ? `${code} ${msg.split(': ').pop()}` : (await rail.work()) ? 'rail' : ((await first.work()) ?? (await second.work())) ? 'air' : 'nowhere')
  }
  check('with both kinds each task finds its own', went.join() === 'air,air,air,rail,rail,40001 kind,40301 terminals,40302 office', went.join())
  const [atAir, atRail] = [await first.host('SI'), await rail.host('SI')]
  check('only a rail office works at the host', atRail.text.includes('AAA001') && !atAir.text.includes('PEK099'), atAir.text + atRail.text)
}

async function restartAndBackup(check, folder, server, { agency, caller, first }) {
  const { taskId } = await caller.ask('cancel_pnr', { pnr: '7K2M9', terminal_id: first.id })
  await server.kill()
  await server.start()
  check('the flag is a setting too', (await agency.told('GET', '/api/v1/settings')).agency_only)
  const task = await agency.told('GET', `${admin}/tasks/${taskId}`)
  const { offices } = await agency.told('GET', `${admin}/offices`)
  check('after a crash the kinds and a short PNR are there', task.pnr === '7K2M9' && offices.map(({ kind }) => kind).join() === 'rail,rail,air', JSON.stringify([task, offices]))
  const backup = run('backup', join(folder, 'backup'), '--data', server.data)
  await server.stop()
  const outcomes = [backup, server.verify(), run('verify', '--data', join(folder, 'backup')), run('check', '--agency-only', '--data', server.data)]
  check('it backs up, verifies and checks', outcomes.every(({ code }) => code === 0), outcomes.map(({ out, err }) => out + err).join('\n'))
}

async function withTimetable(check, folder, server, { agency, native }) {
  importLine(folder, { seats: 100, code: stationCodes })
  server.settings = []
  await server.start()
  const kinds = []
  for (const [from, to] of [['AAA', 'BBB'], ['AAA', 'SHA']]) {
    const { task_id: id } = (await native('/tasks', { type: 'query_av', params: { from, to, date: day(3) } })).body
    kinds.push((await agency.told('GET', `${admin}/tasks/${id}`)).params.kind ?? 'rail')
  }
  check('with a timetable, a query between two stations is for a train', kinds.join() === 'rail,air', kinds.join())
}

export async function drill(check) {
  const folder = newFolder('agency-air')
  const server = new Server(join(folder, 'data'), '--agency-only')
  await server.start()
  const agency = new Agency(server)
  let caller
  try {
    await firstRun(check, server, agency)
    const newKey = (tier) => agency.told('POST', `${admin}/members/agent/keys`, { name: tier, tier })
    caller = new Caller(server.port, 'agent', await newKey('hmac'), '')
    const world = {
      agency,
      caller,
      rawKey: await newKey('raw'),
      native: (path, body) => agency.client.call('POST', `/api/v1${path}`, { token: agency.user, key: newId(), body }),
      first: await addTerminal(agency, { office: 'PEK099', pid: 'A1' }),
    }
    await parameters(check, world)
    await fares(check, world)
    world.second = await addTerminal(agency, { office: 'PEK099', pid: 'A2', group: 'night' })
    await terminalChoice(check, world)
    await bothKinds(check, world)
    writeFileSync(join(folder, 'serve.toml'), 'agency-only = true\n')
    server.settings = ['--config', join(folder, 'serve.toml')]
    await restartAndBackup(check, folder, server, world)
    await withTimetable(check, folder, server, world)
  } finally {
    caller?.close()
    agency.close()
    await server.stop()
    removeFolder(folder)
  }
}

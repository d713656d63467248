// Simple terminals, calls right after a restart, screenshots, and the administration of terminals.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Caller, newId, signedHeaders } from './agency-caller.mjs'
import { Agency } from './agency-office.mjs'
import { day } from './client.mjs'
import { png } from './png.mjs'
import { newFolder, removeFolder, run, Server } from './server.mjs'

export const title = 'agency-terminals: simple terminals, restarts, screenshots and deletion'

const admin = '/api/v1/admin/agency'
const flight = { from: 'PEK', to: 'SHA', date: day(3), flight: 'CA1501' }
const booking = { ...flight, passengers: [{ name: 'LI/NA' }] }
const shown = JSON.stringify

async function openAgency(agency) {
  agency.staff = await agency.client.signIn('head')
  agency.user = await agency.client.signIn('owner')
  run('staff', 'appoint', 'owner', '--role', 'clerk', '--data', agency.server.data)
  run('staff', 'appoint', 'head', '--data', agency.server.data)
  await agency.told('PUT', `${admin}/members/owner`, { status: 'active' })
  for (const office of ['PEK001', 'CAN001']) await agency.told('PUT', `${admin}/offices/${office}`, { name: office, kind: 'air' })
  await agency.told('PUT', `${admin}/offices/PEK001/users/owner`, {})
  await agency.told('POST', `${admin}/prices`, { charged: 'on_success', tiers: [{ from: 0, fee: '1' }] })
  await agency.told('POST', `${admin}/members/owner/funds`, { kind: 'recharge', amount: '5000', remark: 'cash' })
}

async function addTerminal(agency, details) {
  const { terminal_id: id } = await agency.told('POST', `${admin}/terminals`, { office: 'PEK001', ...details })
  const { secret } = await agency.told('POST', `${admin}/terminals/${id}/secret`)
  function sign(target, fields) {
    const body = JSON.stringify({ terminal_id: Number(id), ...fields })
    return [target, { body, headers: signedHeaders({ target, body, key: id, secret, id: newId() }) }]
  }
  const send = async (request) => (await agency.client.call('POST', ...request)).body
  return {
    id, sign, send,
    path: `${admin}/terminals/${id}`,
    poll: () => send(sign('/api/get_task')),
    report: (task, status, fields) => send(sign('/api/report_result', { task_id: task, status, ...fields })),
    show: (kind, file) => send(sign('/api/v1/agent/heartbeat', { screen: { kind, body: file.toString('base64') } })),
  }
}

async function simpleWork(check, { agency, pc, submit, task }) {
  const booked = await submit('book_pnr', booking)
  const taken = (await pc.poll()).data
  const busy = await agency.told('GET', pc.path)
  check('a simple terminal gets a task without registering, and is shown as busy', taken?.taskId === booked && busy.status === 'busy' && busy.simple, shown([taken, busy.status]))
  const result = { pnr: 'hx3k9', fare: 1234.5 }
  const standings = [await pc.report(booked, 'success', { result: JSON.stringify(result), operator: 'li' }), await pc.report(booked, '已完成', { result })].map(({ data }) => data?.standing)
  const done = await task(booked)
  check('its report, even encoded twice, finishes the task once', standings.join() === 'counted,repeated' && done.state === 'DONE' && done.pnr === 'HX3K9' && done.result?.fare === 1234.5, shown([standings, done]))

  const issued = await submit('issue_ticket', { pnr: 'HX3K9' })
  await pc.poll()
  const read = await submit('query_av', flight)
  const next = (await pc.poll()).data
  check('polling again sends an unreported write to a person, and gets the next task', next?.taskId === read && (await task(issued)).state === 'MANUAL', shown(next))
  check('an unreported read is handed out again', (await pc.poll()).data?.taskId === read)
  await pc.report(read, 'Failed', { result: 'no flights' })
  check('its page lists the task in review', (await agency.told('GET', pc.path)).in_review[0]?.task_id === issued)
  const refusal = await agency.client.call('DELETE', pc.path, { token: agency.staff })
  check('a terminal with a task in review cannot be deleted', refusal.status === 409 && refusal.body.code === 'terminal_has_tasks', refusal.text)
  return issued
}

async function restart(check, { agency, server, pc, submit, task }, issued) {
  const key = await agency.told('POST', `${admin}/members/owner/keys`, { name: 'raw', tier: 'raw' })
  const caller = new Caller(server.port, 'owner', key)
  const [poll, question] = [pc.sign('/api/get_task'), caller.drawUp('task_status', { task_id: issued })]
  await Promise.all([pc.send(poll), caller.send(question)])
  const waiting = await submit('extract_pnr', { pnr: 'HX3K9' })
  await server.kill()
  await server.start()
  const replays = [await pc.send(poll), await caller.send(question)].map(({ code }) => code)
  check('calls from before a crash cannot be replayed', replays.join() === '40901,40901', replays.join())
  const [taken, status] = [await pc.poll(), await caller.ask('task_status', { task_id: issued })]
  check('terminals and users are served at once after it', taken.data?.taskId === waiting && status.data?.statusCode === 'MANUAL', shown([taken, status]))
  caller.close()
  await pc.report(waiting, 'DONE', { result: { pnr: 'HX3K9', tickets: ['999-1234567890'] } })

  const result = { fare: '1200.50', tickets: ['999-1234567890', '999-1234567891'] }
  const standings = [await pc.report(issued, 'DONE', { result }), await pc.report(issued, 'DONE', { result })].map(({ data }) => data?.standing)
  const [settled, member] = [await task(issued), await agency.member()]
  check('a late report settles the task and shows its result', standings.join() === 'counted,repeated' && settled.state === 'DONE' && settled.result?.fare === '1200.50', shown([standings, settled]))
  check('three fees and the fare are charged once', Number(member.balance) === 5000 - 3 - 1200.5, shown(member))
  const pnrs = async (kind) => (await agency.told('GET', `${pc.path}/pnrs?kind=${kind}`)).pnrs.map(({ pnr, tickets }) => `${pnr} ${tickets}`).join()
  check('the PNR is listed as produced and as ticketed', (await pnrs('produced')) === 'HX3K9 0' && (await pnrs('ticketed')) === 'HX3K9 2')
}

async function screenshots(check, { agency, server, pc, submit }) {
  const desktop = png(1920, 1080, () => Buffer.alloc(1920 * 3, 'ZHANG/SAN'), 0)
  const accepted = await pc.show('png', desktop)
  const [image] = (await agency.told('GET', `${pc.path}/screens`)).images
  check('an uncompressed 1080p screenshot is accepted', accepted.code === 0 && image?.width === 1920 && image.height === 1080, shown([accepted, image]))
  const response = await fetch(`http://127.0.0.1:${server.port}${pc.path}/screens/${image.image_id}`, { headers: { authorization: `Bearer ${agency.staff}` } })
  const headers = ['content-type', 'x-content-type-options'].map((name) => response.headers.get(name)).join()
  check('it is served unchanged, as a picture only', desktop.equals(Buffer.from(await response.arrayBuffer())) && headers === 'image/png,nosniff', headers)
  const folder = join(server.data, 'agency/screens')
  check('it is encrypted on the disk', readdirSync(folder).map((name) => readFileSync(join(folder, name)).includes('ZHANG/SAN')).join() === 'false')

  const dot = png(1, 1, () => Buffer.alloc(3))
  const wrong = [['png', Buffer.from('<html></html>')], ['jpeg', dot], ['png', png(8193, 1, () => Buffer.alloc(8193 * 3))], ['png', Buffer.concat([desktop, Buffer.alloc(100_000)])]]
  const codes = await Promise.all(wrong.map(async ([kind, file]) => (await pc.show(kind, file)).code))
  check('other files, and pictures that are too wide or too long, are refused', codes.every((code) => code === 40001), codes.join())

  const reportWith = async (body) => {
    const id = await submit('query_av', flight)
    await pc.poll()
    return (await pc.report(id, 'ok', { screen: { kind: 'png', body } })).data
  }
  const [good, bad] = [await reportWith(`${dot.toString('base64')}\n`), await reportWith('?')]
  const { images } = await agency.told('GET', `${pc.path}/screens`)
  check('a report may carry one, and counts even if it is bad', !good.screenError && images.length === 2 && bad.standing === 'counted' && bad.screenError?.includes('screen.body'), shown([good, bad]))
}

async function administration(check, { agency, server, pc }) {
  await addTerminal(agency, { pid: 'B2', name: '出票机', group: 'night', mode: 'disabled' })
  await addTerminal(agency, { pid: 'C3', office: 'CAN001' })
  const list = (query) => agency.told('GET', `${admin}/terminals?${new URLSearchParams(query)}`)
  const pids = async (query) => (await list(query)).terminals.map(({ pid }) => pid).join()
  const found = await Promise.all([{}, { q: 'ｐｅｋ 出票' }, { office: 'can001' }, { status: 'online' }, { group: 'night' }].map(pids))
  check('the list is searched and filtered', found.join(' ') === 'A1,B2,C3 B2 C3 A1 B2', found.join(' '))
  const first = await list({ limit: 2 })
  check('it is paged only on request', (await pids({ limit: 2, before: first.next })) === 'C3' && first.facets.counts.offline === 1 && Object.keys(await list({})).join() === 'terminals', shown(first.facets))
  const changes = await agency.told('GET', `${pc.path}/history?limit=1`)
  const older = await agency.told('GET', `${pc.path}/history?before=${changes.next}`)
  check('status changes are paged', changes.history[0].what === 'online' && older.history.at(-1).what === 'changed', shown([changes, older]))

  await agency.told('DELETE', pc.path)
  const gone = await agency.client.call('GET', pc.path, { token: agency.staff })
  check('a deleted terminal is gone, with its secret and screenshots', gone.status === 404 && (await pc.poll()).code === 40101 && readdirSync(join(server.data, 'agency/screens')).length === 0)
  const successor = await addTerminal(agency, { pid: 'A1' })
  // The second poll ends the first, so one of them is waiting when the other has been answered.
  const polls = [1, 2].map(() => successor.send(successor.sign('/api/get_task', { wait: 25 })).catch(() => ({})))
  await Promise.race(polls)
  await server.stop()
  check('a stopping server answers long polls', (await Promise.all(polls)).every(({ code, data }) => code === 0 && data === null))
  await server.start()
  const old = await agency.told('GET', `${pc.path}?deleted=true`)
  check('its PID is free again, and its history keeps its name', (await successor.poll()).code === 0 && old.name === '柜台 1' && old.status === 'deleted' && old.produced_pnrs.length === 1, shown(old))
}

export async function drill(check) {
  const folder = newFolder('agency-terminals')
  const server = new Server(join(folder, 'data'), '--agency-only')
  let agency
  try {
    await server.start()
    agency = new Agency(server)
    await openAgency(agency)
    const context = {
      agency, server,
      pc: await addTerminal(agency, { pid: 'A1', name: '柜台 1', simple: true }),
      submit: async (type, params) => (await agency.told('POST', '/api/v1/tasks', { type, params }, agency.user)).task_id,
      task: (id) => agency.told('GET', `/api/v1/tasks/${id}`, undefined, agency.user),
    }
    await restart(check, context, await simpleWork(check, context))
    await screenshots(check, context)
    await administration(check, context)
  } finally {
    agency?.close()
    await server.stop()
    removeFolder(folder)
  }
}

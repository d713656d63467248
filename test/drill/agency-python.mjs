// The examples of docs/agencies/python.md and the Python package, against the real server.
import { isDeepStrictEqual } from 'node:util'
import { fee, maxFare, paidIn, Scene, trip, until } from './python-scene.mjs'
import { example, helper, openRelay } from './python-terminal.mjs'
import { farePerTicket, writes } from './reservation-system.mjs'

export const title = 'Python terminals do a return flight, and no write twice when they or the server are killed'

const steps = ['after the poll', 'before the write', 'after the write', 'during the report', 'after the report']
const exampleFare = 1280

async function manualExamples(check, scene) {
  const id = await scene.addTerminal('CAN001', true)
  const { code } = await scene.api('POST', `/terminals/${id}/invitation`)
  const terminal = scene.python([example('terminal.py'), '--server', scene.clientEnv.CHEPIAO_SERVER, '--code', code]).start()
  const order = () => scene.python([example('client.py')], scene.clientEnv).printed()
  const [first, second] = [await order(), await order()]
  check('the 30-line terminal books and tickets for the example client', /^K\w{5} \['999-1234567890'\]/.test(first), first + terminal.errors)
  check('running the client again books nothing more', second === first && (await scene.settled()).size === 2)
  check('SIGTERM ends the terminal cleanly', (await terminal.stop('SIGTERM')) === 0, terminal.errors)
}

async function returnFlights(check, scene, terminals) {
  await scene.api('PUT', '/settings/members.outside_pnrs_allowed', { value: 'true' }) // so that the terminal refuses the unknown PNR
  const answered = new Set()
  const losesFirstResponse = ({ path, headers }) => path !== '/api/task_status' && !answered.has(headers['x-cp-nonce']) && answered.add(headers['x-cp-nonce'])
  const relay = scene.closing(await openRelay(scene.server.port, { onResponse: losesFirstResponse }))
  const env = { ...scene.clientEnv, CHEPIAO_SERVER: relay.url, TRIP: JSON.stringify(trip), CALLBACK_URL: scene.callbackUrl }
  const [journeys, longResult] = (await scene.python([helper('return_flight.py'), ...terminals.map(({ id }) => id)], env).printed()).split('\n')
  for (const [i, { failure, ...results }] of JSON.parse(journeys).entries()) {
    const { segments, passengers, extra } = results.book_pnr
    const booking = results.extract_pnr
    check(`${terminals[i].name}: all eight operations, and a refusal`,
      Object.values(results).filter(({ terminal }) => terminal === terminals[i].id).length === 8 && results.query_av.flights.length === 2 &&
      isDeepStrictEqual({ segments, passengers, extra }, trip) && results.extract_ticket_no.tickets.length === 1 &&
      booking.authorized === 'SHA002' && booking.cancelled && failure === 'NO PNR', JSON.stringify({ failure, results }))
  }
  check('each request lost its first response and still made one task', answered.size === 28 && (await scene.settled()).size === 2 + 28)
  check('a result of 300 kB arrives whole', longResult === '100000')
}

// The state in which a killed terminal leaves a write, and how often the write is done.
function expectedAfterKill({ terminal, type, step }) {
  const isReported = step.endsWith('report')
  const recovers = !terminal.simple && type !== 'authorize_pnr'
  return isReported || recovers ? 'DONE 1' : `MANUAL ${step === 'after the write' ? 1 : 0}`
}

async function killedTerminals(check, scene, terminals) {
  const cases = []
  for (const step of steps) {
    for (const terminal of terminals) {
      for (const type of terminal.killedIn) {
        const action = async () => {
          await terminal.program.stop('SIGKILL')
          terminal.program.start()
        }
        cases.push({ terminal, type, step, task: await scene.submit(terminal, type, { step, action }) })
      }
    }
  }
  await until('every terminal was killed at every step', () => scene.traps.size === 0)
  const tasks = await scene.settled()
  const found = ({ task }) => `${tasks.get(task).state} ${scene.host.writesOf(task).length}`
  for (const terminal of terminals) {
    const wrong = cases.filter((each) => each.terminal === terminal && found(each) !== expectedAfterKill(each))
    check(`${terminal.name}: killed at ${steps.length} steps of ${terminal.killedIn.join(', ')}: each is done once or goes to review`, wrong.length === 0,
      wrong.map((each) => `${each.task} ${each.type} ${each.step}: ${found(each)}`).join('; '))
  }
}

// All terminals wait at the step while the server is killed. They go on before it is back.
async function killedServer(check, scene, terminals, type, step) {
  let release
  const killed = new Promise((resolve) => (release = resolve))
  const dropsCall = step.endsWith('report')
  const ids = await Promise.all(terminals.map((terminal) => scene.submit(terminal, type, { step, action: () => killed.then(() => dropsCall) })))
  await until(`all terminals are ${step}`, () => scene.traps.size === 0)
  await scene.server.kill()
  release()
  await scene.server.start()
  const tasks = await scene.settled()
  const found = ids.map((id) => `${tasks.get(id).state} ${scene.host.writesOf(id).length}`)
  check(`the server is killed ${step} of ${type}: done once on every terminal`, found.every((each) => each === 'DONE 1'), found.join())
}

async function reviewAndMoney(check, scene) {
  const inReview = [...(await scene.settled()).values()].filter(({ state }) => state === 'MANUAL')
  const held = inReview.reduce((sum, { type }) => sum + fee + (type === 'issue_ticket' ? maxFare : 0), 0)
  check(`the money for ${inReview.length} tasks in review is still held`, Number((await scene.member()).held) === held)
  for (const { task_id: id, type } of inReview) {
    const result = scene.host.writesOf(id)[0]?.result
    const details = result && { book_pnr: { pnr: result.pnr }, issue_ticket: { fare: String(result.fare), tickets: result.tickets?.length } }[type]
    await scene.api('POST', `/tasks/${id}/settle`, { verdict: result ? 'done' : 'not_done', reason: 'looked it up', ...details })
  }
  const tasks = [...(await scene.settled()).values()]
  const log = scene.host.log()
  const isWritten = ({ task_id: id }) => log.some(({ task }) => task === id)
  const ofHost = tasks.filter(({ office, type }) => office !== 'CAN001' && writes.includes(type))
  check(`none of ${log.length} writes was done twice`, new Set(log.map(({ task }) => task)).size === log.length)
  check('a write is done in the books exactly if the reservation system has it', ofHost.every((task) => (task.state === 'DONE') === isWritten(task)))
  const tickets = log.filter(({ type }) => type === 'issue_ticket').flatMap(({ result }) => result.tickets).length
  const expected = paidIn - fee * tasks.filter(({ state }) => state === 'DONE').length - tickets * farePerTicket - exampleFare
  const member = await scene.member()
  check(`the balance is down by the fees and ${tickets + 1} fares, and nothing is held`,
    Number(member.balance) === expected && Number(member.held) === 0, `${member.balance} and ${member.held}, not ${expected} and 0`)
  return tasks
}

async function callbacks(check, scene, tasks) {
  // The example client asks for none.
  const missing = () => tasks.filter(({ office, request_id: id, state }) => office !== 'CAN001' && !scene.receiver.output.includes(` ${id} ${state}`))
  await until('the callbacks have come', () => missing().length === 0).catch(() => undefined)
  check('the example receiver verified a callback for every task', missing().length === 0, JSON.stringify(missing()[0]) + scene.receiver.errors.slice(-500))
  const headers = { 'webhook-id': 'cb-1', 'webhook-timestamp': String(Math.floor(Date.now() / 1000)), 'webhook-signature': 'v1,AAAA' }
  check('it refuses a forged one', (await fetch(scene.callbackUrl, { method: 'POST', body: '{}', headers })).status === 401)
}

export async function drill(check, { short }) {
  const scene = new Scene()
  try {
    await scene.open()
    await manualExamples(check, scene)
    const terminals = [
      await scene.startTerminal('standard library', 'PEK001', { simple: true, withPackage: false }),
      await scene.startTerminal('package, simple', 'PEK002', { simple: true, withPackage: true }),
      await scene.startTerminal('package, ordinary', 'PEK003', { simple: false, withPackage: true }),
    ]
    // The package treats all writes alike, and each kill costs a start of Python.
    const killedIn = short ? [writes, ['issue_ticket'], ['book_pnr', 'issue_ticket', 'authorize_pnr']] : [writes, writes, writes]
    for (const [i, terminal] of terminals.entries()) terminal.killedIn = killedIn[i]
    await returnFlights(check, scene, terminals)
    await killedTerminals(check, scene, terminals)
    await killedServer(check, scene, terminals, 'book_pnr', 'after the write')
    await killedServer(check, scene, terminals, 'issue_ticket', 'after the report')
    await callbacks(check, scene, await reviewAndMoney(check, scene))
    const logs = terminals.map(({ program }) => program.output + program.errors).join()
    check('no terminal logged a passenger or a secret', !/张三|ZHANG|E12345678|ts_\w{8}/.test(logs))
  } finally {
    await scene.close()
  }
}

// The drill on one stack: start it, inject the faults under load, and check.
import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { Stack } from '../stack.mjs'
import { until } from '../wait.mjs'
import { Actions } from './actions.mjs'
import { Alerts } from './alerts.mjs'
import { checkCluster, checkRecords } from './final-checks.mjs'
import { createFixture, SERVE_FLAGS } from './fixture.mjs'
import { Gateways } from './gateways.mjs'
import { Ledger } from './ledger.mjs'
import { planFaults } from './plan.mjs'
import { Provider } from './provider.mjs'
import { Random } from './random.mjs'
import { Report } from './report.mjs'
import { runUnfenced } from './unfenced.mjs'
import { Workload } from './workload.mjs'

async function setUp(drill) {
  const { stack, report } = drill
  const seeded = new Random(drill.options.seed)
  const provider = new Provider(stack)
  const prepare = async () => ([drill.fixture] = await Promise.all([createFixture(stack), provider.start()]))
  await stack.start({ prepare, flags: [...SERVE_FLAGS, '--payments', provider.settingsFile], partitionable: true, hastyAlerts: true })

  const gateways = new Gateways(stack.nodes, { name: 'haproxy', port: stack.balancerPort }, seeded.fork('gateways'))
  Object.assign(drill, { provider, gateways, ledger: new Ledger(), random: seeded.fork('faults'), alerts: new Alerts(stack.prometheus, report) })
  drill.actions = new Actions({ ...drill, random: seeded.fork('actions') })
  drill.workload = new Workload(drill.actions, seeded.fork('pauses'))
  provider.onWebhook = (path, request) => drill.workload.spawn(() => gateways.expect(200, 'POST', path, request))
}

// Clients that still wait to repeat a request would sit out the next fault too.
async function untilProgress({ ledger, workload }) {
  const before = ledger.counts()
  await workload.timeToNextSale()
  await until('the clients to resume', () => {
    workload.burst()
    const now = ledger.counts()
    return ['payments', 'tasks'].every((kind) => now[kind] > before[kind])
  }, { every: 300 })
}

async function injectFaults(drill) {
  const { stack, report, ledger } = drill
  const plan = planFaults(drill.options.counts, drill.random)
  await until('a write of every kind', () => Object.values(ledger.counts()).every((count) => count > 0))
  for (const [index, { fault, round }] of plan.entries()) {
    await untilProgress(drill)
    const leader = await stack.untilHealthy()
    drill.log(`${index + 1}/${plan.length} ${fault.name}; ${leader.name} leads, ${ledger.orders.size} orders`)
    await fault(drill, leader, round)
    report.count('faults', fault.name)
  }
  await stack.untilHealthy()
}

/** Resolves to the report. The stack's logs are kept if a check fails. */
export async function runScenario(options, print) {
  const stack = await Stack.create(options)
  stack.stopOnSignals(1)
  const report = new Report()
  function log(text) {
    print(`[${Math.round(performance.now() / 1000)} s] ${text}`)
    appendFileSync(join(stack.processes.logs, 'drill.log'), `${new Date().toISOString()} ${text}\n`)
  }
  const drill = { options, stack, report, log }
  const guarded = (part) => part().then(() => [], (error) => [error.stack]).then((findings) => report.note('the drill runs to its end', findings))

  log(`seed ${options.seed}, in ${stack.folder}`)
  await guarded(async () => {
    await setUp(drill)
    drill.workload.start()
    await injectFaults(drill)
    await drill.workload.stop()
    log('checking')
    await checkCluster(drill)
  })
  if (drill.workload) checkRecords(drill)
  if (options.unfenced && report.failed.length === 0) await guarded(() => runUnfenced(drill))

  drill.gateways?.close()
  if (report.failed.length > 0 && !stack.processes.isClosed) {
    stack.processes.keepLogs()
    for (const check of report.failed) log(`FAILED ${check}: ${report.checks[check].join('\n')}`.slice(0, 4000))
    log(`the logs are kept in ${stack.processes.logs}`)
  }
  await stack.stop()
  return report
}

// `./dev cluster`: the local stack with the demo timetable, until Ctrl-C.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { Stack } from './stack.mjs'

const usage = 'usage: ./dev cluster [--port N] [--without kafka,prometheus]'

function readOptions() {
  try {
    const { values } = parseArgs({ options: { port: { type: 'string', default: '0' }, without: { type: 'string', default: '' } } })
    const without = values.without.split(',').filter(Boolean)
    if (!/^\d+$/.test(values.port) || values.port > 65_535) throw new Error('--port must be a port number')
    if (!without.every((name) => ['kafka', 'prometheus'].includes(name))) throw new Error('--without takes kafka and prometheus')
    return { port: Number(values.port), without }
  } catch (error) {
    console.error(`${error.message}\n${usage}`)
    process.exit(2)
  }
}

function describe(stack, environment) {
  const local = (port) => `http://127.0.0.1:${port}`
  const rows = [
    ['open', `${local(stack.balancerPort)} (HAProxy); the sign-in page lists the demo accounts`],
    ...stack.nodes.map((node) => [node.name, `${local(node.port)}, pid ${node.process.pid}`]),
    ...stack.database.members.map((member) => [member.name, `127.0.0.1:${member.port}, Patroni ${local(member.apiPort)}`]),
    ['etcd', local(stack.database.etcdPort)],
    ...(stack.kafka ? [['Kafka', stack.kafka.brokers]] : []),
    ...(stack.prometheus ? [['Prometheus', `${local(stack.prometheus.port)}/alerts`]] : []),
    ['logs', stack.processes.logs],
  ]
  return `
${rows.map(([name, text]) => `  ${name.padEnd(11)}${text}`).join('\n')}

To see which node leads:

  . ${environment}
  ${stack.program} cluster status

Kill a node to see a takeover; it is restarted. Ctrl-C stops everything and deletes the data.`
}

const { port, without } = readOptions()
const stack = await Stack.create({ without })
stack.stopOnSignals(0)
stack.balancerPort = port || stack.balancerPort
try {
  console.log('Starting the cluster. This takes about half a minute.')
  const demo = fileURLToPath(new URL('../../demo', import.meta.url))
  await stack.start({ flags: ['--demo'], prepare: () => stack.processes.output(stack.program, ['import', 'native', demo, '--data', stack.initialData]) })
  // The URL has a password, so it goes into a file and not onto the screen.
  const environment = join(stack.folder, 'env')
  writeFileSync(environment, `export CHEPIAO_DATABASE='${stack.database.url()}'\n`, { mode: 0o600 })
  console.log(describe(stack, environment))
} catch (error) {
  if (!stack.processes.isClosed) {
    console.error(`The cluster did not start: ${error.message}\nIts logs are in ${stack.processes.logs}`)
    stack.processes.keepLogs()
    await stack.stop()
    process.exit(1)
  }
}

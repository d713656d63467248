// The whole cluster as local processes on loopback: Patroni with etcd, three nodes, HAProxy, Kafka and Prometheus.
import { mkdirSync, symlinkSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { program } from '../drill/server.mjs'
import { startHaproxy } from './haproxy.mjs'
import { Kafka } from './kafka.mjs'
import { Node } from './node.mjs'
import { PatroniCluster } from './patroni.mjs'
import { reservePorts } from './ports.mjs'
import { Processes } from './processes.mjs'
import { Prometheus } from './prometheus.mjs'
import { statusOf, until } from './wait.mjs'

export class Stack {
  /** Creates its folder and chooses its ports. `without` may list 'kafka' and 'prometheus'. */
  static async create({ without = [] } = {}) {
    return new Stack(await reservePorts(), without)
  }

  constructor(nextPort, without) {
    this.nextPort = nextPort
    this.program = resolve(program)
    this.processes = new Processes()
    this.folder = this.processes.folder
    /** An ordinary data folder. What it holds at the start is migrated to the database. */
    this.initialData = join(this.folder, 'initial')
    this.keyFile = join(this.initialData, 'identity.key')
    this.balancerPort = nextPort()
    this.database = new PatroniCluster(this.processes, nextPort)
    this.nodes = ['node1', 'node2', 'node3'].map((name) => new Node(this.processes, name, nextPort, this.program))
    if (!without.includes('kafka')) this.kafka = this.#newKafka()
    if (!without.includes('prometheus')) this.prometheus = new Prometheus(this.processes, nextPort())
  }

  #newKafka() {
    const folder = join(this.folder, 'kafka')
    mkdirSync(folder)
    symlinkSync(join(this.processes.logs, 'kafka.log'), join(folder, 'kafka.log'))
    const spawn = (java, args, options) => this.processes.spawn(java, args, options)
    return new Kafka(folder, { port: this.nextPort(), controllerPort: this.nextPort(), spawn })
  }

  /**
   * `prepare` fills `initialData` while the database starts. `prepareNode` runs before each node starts. `flags` go to every node.
   * `partitionable` puts a proxy on every link, and `hastyAlerts` shortens the alerts' waiting times.
   */
  async start({ prepare, prepareNode, flags = [], partitionable = false, hastyAlerts = false }) {
    const { database, nodes, kafka } = this
    await Promise.all([database.start({ partitionable }), kafka?.start(), prepare()])
    await this.processes.output(this.program, ['migrate', '--data', this.initialData, '--to', database.url().replace(`:${database.password}`, '')], {
      env: { PGPASSWORD: database.password },
      timeout: 1_800_000,
    })
    const common = ['--key-file', this.keyFile, '--proxy', '127.0.0.1', '--site', `http://127.0.0.1:${this.balancerPort}`]
    for (const node of nodes) {
      await node.configure(database, [...common, ...(kafka ? ['--kafka', kafka.brokers] : []), ...flags], { partitionable })
      await prepareNode?.(node)
    }
    for (const node of nodes) node.start()
    await Promise.all([startHaproxy(this), this.prometheus?.start(this, { hastyAlerts })])
    await this.untilHealthy()
    await until('HAProxy', async () => (await statusOf(this.balancerPort, '/api/v1/settings')) === 200)
  }

  /** The node that answers as the leader, if exactly one does. */
  async leader(candidates = this.nodes) {
    const leads = await Promise.all(candidates.map((node) => node.leads()))
    const leaders = candidates.filter((_, i) => leads[i])
    return leaders.length === 1 ? leaders[0] : undefined
  }

  /** Waits until every node is ready and one leads, and resolves to that one. */
  untilHealthy(seconds = 180) {
    const isReady = async () => (await Promise.all(this.nodes.map((node) => node.isReady()))).every(Boolean)
    return until('three ready nodes with one leader', async () => (await isReady()) && this.leader(), { seconds })
  }

  /** Runs a chepiao command on the database. */
  command(...words) {
    return this.processes.run(this.program, words, { env: { CHEPIAO_DATABASE: this.database.url() } })
  }

  /** Also on Ctrl-C, and when the terminal closes. */
  stopOnSignals(exitCode) {
    for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(name, () => this.stop().then(() => process.exit(exitCode)))
  }

  /** Kills every process and removes the folder. */
  stop() {
    return this.processes.close()
  }
}

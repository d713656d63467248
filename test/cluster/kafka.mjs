// A real single-node Kafka broker on loopback, for drills and `./dev cluster`. It needs Java and Maven.
import { execFile, spawn as spawnProcess } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { createWriteStream, existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { installJars, jvmOptions } from '../drill/maven.mjs'

const execute = promisify(execFile)

async function freePorts(count) {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'))
  await Promise.all(servers.map((each) => once(each, 'listening')))
  const ports = servers.map((each) => each.address().port)
  await Promise.all(servers.map((each) => once(each.close(), 'close')))
  return ports
}

export class Kafka {
  // Keeps its data and kafka.log in `folder`. Ports that are not given are free ones. `properties` add to
  // server.properties or replace its lines; a function gets the two ports and returns them. `spawn` starts the broker.
  // `formatOptions` are for the tool that formats its storage.
  constructor(folder, { port = 0, controllerPort = 0, properties = {}, spawn = spawnProcess, formatOptions = [] } = {}) {
    Object.assign(this, { folder, port, controllerPort, properties, spawn, formatOptions })
  }

  // For `serve --kafka` and `kcat -b`; known after the first start.
  get brokers() {
    return `127.0.0.1:${this.port}`
  }

  get running() {
    return this.process?.exitCode === null && this.process.signalCode === null
  }

  // Ready when it resolves. A later start has the same ports and data.
  async start() {
    // Java unpacks native libraries into its temporary folder, and a killed broker leaves them there.
    const java = [...jvmOptions, `-Djava.io.tmpdir=${this.folder}`, '-cp', join(await installJars('kafka', new URL('kafka-pom.xml', import.meta.url)), '*')]
    const [port, controllerPort] = await freePorts(2)
    this.port ||= port
    this.controllerPort ||= controllerPort
    const settings = this.#writeSettings()
    if (!existsSync(join(this.folder, 'data', 'meta.properties'))) {
      await execute('java', [...java, 'kafka.tools.StorageTool', 'format', `--cluster-id=A${randomBytes(16).toString('base64url').slice(1)}`, '--config', settings, ...this.formatOptions])
    }
    const broker = this.spawn('java', [...java, 'kafka.Kafka', settings], { stdio: ['ignore', 'ignore', 'pipe'] })
    const killAtExit = () => broker.kill('SIGKILL')
    process.once('exit', killAtExit)
    this.process = broker
    this.exit = once(broker, 'exit').finally(() => process.off('exit', killAtExit))
    broker.stderr.pipe(createWriteStream(join(this.folder, 'kafka.log'), { flags: 'a' }))
    let tail = ''
    await new Promise((resolve, reject) => {
      broker.stderr.on('data', (chunk) => {
        tail = tail.slice(-4000) + chunk
        if (tail.includes('Kafka Server started')) resolve()
      })
      this.exit.then(() => reject(new Error(`Kafka ended: ${tail}`)), reject)
    })
  }

  // SIGKILL. What it acknowledged survives, in the operating system's cache.
  async kill() {
    this.process?.kill('SIGKILL')
    await this.exit
  }

  async stop() {
    this.process?.kill('SIGTERM')
    await this.exit
  }

  async restart() {
    await this.kill()
    await this.start()
  }

  #writeSettings() {
    const { port, controllerPort } = this
    const properties = {
      'process.roles': 'broker,controller',
      'node.id': 1,
      'controller.quorum.voters': `1@127.0.0.1:${controllerPort}`,
      listeners: `PLAINTEXT://127.0.0.1:${port},CONTROLLER://127.0.0.1:${controllerPort}`,
      'advertised.listeners': `PLAINTEXT://127.0.0.1:${port}`,
      'controller.listener.names': 'CONTROLLER',
      'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,SASL_SSL:SASL_SSL,CONTROLLER:PLAINTEXT',
      'log.dirs': join(this.folder, 'data'),
      'num.partitions': 3,
      'offsets.topic.replication.factor': 1,
      'offsets.topic.num.partitions': 1,
      'transaction.state.log.replication.factor': 1,
      'transaction.state.log.min.isr': 1,
      'group.initial.rebalance.delay.ms': 0,
      'log.cleaner.dedupe.buffer.size': 2 << 20,
      // A killed broker cannot register again until its old session has run out.
      'broker.heartbeat.interval.ms': 500,
      'broker.session.timeout.ms': 4000,
      ...(typeof this.properties === 'function' ? this.properties({ port, controllerPort }) : this.properties),
    }
    mkdirSync(this.folder, { recursive: true })
    const file = join(this.folder, 'server.properties')
    writeFileSync(file, Object.entries(properties).map(([name, value]) => `${name}=${value}\n`).join(''))
    return file
  }
}

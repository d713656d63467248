// Checks of the Compose stack's files with their own programs. No container is built or run.
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, existsSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { read, root } from '../../tools/reference/repository.mjs'
import { reservePorts } from '../cluster/ports.mjs'
import { runCases } from '../dev/cases.mjs'
import { Client } from '../drill/client.mjs'
import { importLine, newFolder, program, removeFolder, run, Server } from '../drill/server.mjs'
import { POSTGRES_BIN } from '../support/postgres-bin.mjs'

// A copy, so that no secrets are made in the source tree.
const copy = newFolder('deploy')
for (const path of ['deploy', 'Containerfile']) cpSync(join(root, path), join(copy, path), { recursive: true, filter: (from) => !from.endsWith('/secrets') })
const secrets = join(copy, 'deploy/compose/cluster/secrets')

function output(command, { env, input } = {}) {
  const done = spawnSync(command[0], command.slice(1), { cwd: copy, encoding: 'utf8', input, env: { PATH: `${process.env.PATH}:/usr/sbin`, ...env } })
  assert.equal(done.status, 0, done.error?.message ?? done.stdout + done.stderr)
  return done.stdout + done.stderr
}

function services(stack) {
  const yaml = output(['docker-compose', '-f', `deploy/compose/${stack}/compose.yaml`, 'config'])
  return JSON.parse(output(['/usr/bin/python3', '-c', 'import json, sys, yaml; json.dump(yaml.safe_load(sys.stdin), sys.stdout)'], { input: yaml })).services
}

let stacks
try {
  await runCases({
    'make-secrets.sh hides the secrets from other users, and keeps them when it runs again'() {
      const make = () => output(['deploy/compose/cluster/make-secrets.sh']) && readFileSync(join(secrets, 'master_key'))
      assert.equal(make().length, 32)
      assert.deepEqual(make(), make())
      assert.equal(statSync(secrets).mode & 0o777, 0o700)
      for (const [, name] of read('deploy/compose/cluster/compose.yaml').matchAll(/file: secrets\/(\w+)/g)) assert.ok(statSync(join(secrets, name)).size > 0)
    },
    'docker-compose accepts both stacks, and what they mount and build exists'() {
      stacks = { single: services('single'), cluster: services('cluster') }
      for (const [name, { volumes = [], build, restart, logging }] of Object.values(stacks).flatMap(Object.entries)) {
        const sources = volumes.map((volume) => volume.source ?? volume.split(':')[0]).filter((source) => source.startsWith('/'))
        for (const path of [...sources, ...(build ? [join(build.context, build.dockerfile)] : [])]) assert.ok(existsSync(path), path)
        assert.equal(restart, 'unless-stopped', name)
        assert.ok(logging.options['max-size'] && logging.options['max-file'], name)
      }
    },
    'chepiao has every option that the image and the stacks give it'() {
      const settings = output([program, 'settings'])
      const inImage = read('deploy/container/serve.toml').match(/^[\w-]+/gm)
      const words = [stacks.single.chepiao, stacks.cluster.node1].flatMap(({ command, entrypoint = [] }) => [...command, ...entrypoint])
      const inStacks = words.join(' ').match(/(?<=--)[\w-]+/g).filter((name) => name !== 'config')
      assert.deepEqual([...inImage, ...inStacks].filter((name) => !settings.includes(`\n#${name}=`)), [])
    },
    'both stacks name a proxy, and an archive in a volume that the image prepares'() {
      for (const { command, volumes } of [stacks.single.chepiao, stacks.cluster.node1, stacks.cluster.node3]) {
        const archive = command.find((word) => word.startsWith('--archive=')).split('=')[1]
        assert.ok(volumes.some((volume) => (volume.target ?? volume.split(':')[1]) === archive))
        assert.ok(read('Containerfile').includes(` ${archive}`))
        assert.ok(command.some((word) => word.startsWith('--proxy=')))
      }
    },
    async 'with the flags of the stacks, backups are made, tickets are not free, and the console sets everything'() {
      const ofConsole = ({ command }) => command.slice(command.indexOf('--site'), command.findIndex((word) => word.startsWith('--archive=')))
      assert.deepEqual(ofConsole(stacks.cluster.node1), ofConsole(stacks.single.chepiao))
      importLine(join(copy, 'shop'), { seats: 100 })
      const flags = stacks.single.chepiao.command.slice(1).map((word) => word.replace('=/etc/chepiao', `=${copy}`).replace('=/var', `=${copy}/var`))
      // The image's settings, without its ports.
      writeFileSync(join(copy, 'serve.toml'), read('deploy/container/serve.toml').replace(/^.*listen.*$/gm, ''))
      const server = new Server(join(copy, 'shop/data'), ...flags)
      await server.start()
      const client = new Client(server.port)
      try {
        const token = await client.signIn('chief')
        run('staff', 'appoint', 'chief', '--data', server.data)
        const admin = async (method, path, body) => (await client.call(method, `/api/v1/admin/${path}`, { token, body })).body
        const active = ({ sections }) => sections.filter((each) => each.active).map(({ name }) => name)
        const first = await admin('GET', 'connections')
        assert.deepEqual(first.sections.filter((each) => each.overridden_by), [])
        assert.deepEqual(active(first), ['backups'])
        assert.deepEqual(active(await admin('PUT', 'connections/sandbox', { values: { enabled: 'true' } })), ['sandbox', 'backups'])
        await admin('PUT', 'connections/backups', { values: { months_kept: '6' } })
        const { folder, kept } = await admin('GET', 'backups')
        assert.deepEqual([folder, kept.months], [join(copy, 'var/backups/chepiao'), 6])
      } finally {
        client.close()
        await server.stop()
      }
    },
    "HAProxy accepts its configuration with the stack's variables, and with gRPC"() {
      const env = { ...stacks.cluster.haproxy.environment, CHEPIAO_BIND_GRPC: ':9000' }
      // Addresses in place of the containers' names, which would be looked up.
      for (const n of [1, 2, 3]) Object.assign(env, { [`CHEPIAO_NODE${n}`]: '127.0.0.1', [`CHEPIAO_NODE${n}_GRPC`]: 9000 })
      output(['haproxy', '-c', '-dW', '-f', 'deploy/haproxy/haproxy.cfg'], { env })
    },
    async 'Patroni accepts its configuration'() {
      // The validator wants etcd to be reachable and its own ports to be free.
      const nextPort = await reservePorts()
      const etcd = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1').unref()
      await once(etcd, 'listening')
      const env = {
        SECRETS_DIR: secrets, PATRONI_NAME: 'db1', PATRONI_ETCD_HOSTS: `127.0.0.1:${etcd.address().port}`, PATRONI_POSTGRESQL_DATA_DIR: join(copy, 'data'),
        PATRONI_RESTAPI_LISTEN: `127.0.0.1:${nextPort()}`, PATRONI_POSTGRESQL_LISTEN: `127.0.0.1:${nextPort()}`,
        PATRONI_POSTGRESQL_BIN_DIR: POSTGRES_BIN, // this machine may have another version than the image
      }
      const [, version] = read('deploy/patroni/Containerfile').match(/ postgresql-(\d+) /)
      assert.ok(read('deploy/patroni/patroni.yml').includes(`bin_dir: /usr/lib/postgresql/${version}/bin\n`))
      assert.equal(output(['deploy/patroni/start-patroni.sh', '--validate-config', 'deploy/patroni/patroni.yml'], { env }), '')
    },
  })
} finally {
  removeFolder(copy)
}

// A real file system that fills up under a running server. It is small, and only the server's mount namespace has it.
import { spawnSync } from 'node:child_process'
import { appendFileSync, cpSync, mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { until } from '../cluster/wait.mjs'
import { Branches } from './branch-fixture.mjs'
import { day, departureOn } from './client.mjs'
import { onPostgres } from './postgres.mjs'
import { run } from './server.mjs'

export const title = 'full-disk: staff sign in, and read the dashboard and the boarding lists'

const launcherFor = (script, ...words) => ['unshare', '-rm', 'sh', '-c', script, 'sh', ...words]

function fill(file) {
  for (const size of [1 << 20, 4096]) {
    try {
      for (const block = Buffer.alloc(size); ; ) appendFileSync(file, block)
    } catch (error) {
      if (error.code !== 'ENOSPC') throw error
    }
  }
}

export async function drill(check, { skip }) {
  const [command, ...words] = launcherFor('mount -t tmpfs tmpfs /tmp')
  if (onPostgres || spawnSync(command, words).status !== 0) return skip('a full disk', 'it needs SQLite and a mount namespace')
  const shop = new Branches()
  const { server } = shop
  try {
    await shop.open()
    shop.departure = (await departureOn(shop.client, 'AAA', 'EEE', day(1))).id
    const driver = await shop.user('driver', 'driver')
    await shop.boss.ok('PUT', `admin/departures/${shop.departure}/drivers`, { every_day: ['driver'] })
    await server.stop()

    const [source, small] = [server.data, join(shop.folder, 'small')]
    mkdirSync(small)
    server.data = join(small, 'data')
    server.launcher = launcherFor('mount -t tmpfs -o size=128m tmpfs "$2" && cp -a "$1" "$2" && shift 2 && exec "$@"', source, small)
    await shop.start()
    const inside = `/proc/${server.process.pid}/root${small}`
    const sold = await shop.buy(shop.owner)
    const held = await shop.owner.ok('POST', 'orders', shop.order())
    fill(join(inside, 'filler'))
    await until('the server to find no room', async () => (await server.metric('storage_full')) === 1)
    const answers = [await shop.client.pay(shop.owner.token, held.order_id), await shop.owner.call('POST', 'orders', shop.order()), await shop.client.call('GET', '/readyz')]
    check('every write is answered, and so is /readyz', answers.every(({ body }) => body.code === 'storage_full'), answers.map(({ text }) => text))

    const signIn = async (user) => {
      const session = await user.ok('POST', 'sessions', { username: user.name, password: 'drill-password-1' })
      user.token = session.token
    }
    for (let n = 0; n < 5; ++n) await signIn(shop.boss)
    const { health } = await shop.boss.ok('GET', 'admin/dashboard')
    check('an administrator signs in, and the dashboard says that the disk is full', health.journal.storage_full && health.disk.free_bytes === 0, JSON.stringify(health))
    const [{ ticket_id: ticket }] = sold.tickets
    const { tickets } = await shop.boss.ok('GET', `admin/departures/${shop.departure}/boarding`)
    check("the gate's list has the ticket", tickets.some(({ ticket_id }) => ticket_id === ticket))
    await signIn(driver)
    const { passengers } = await driver.ok('GET', `admin/driver/departures/${shop.departure}`)
    check("so has the driver's, with the name", passengers.some((each) => each.ticket.ticket_id === ticket && each.name), JSON.stringify(passengers))

    const crashed = join(shop.folder, 'crashed')
    server.process.kill('SIGSTOP')
    cpSync(join(inside, 'data'), crashed, { recursive: true, filter: (path) => !path.endsWith('/control') })
    server.process.kill('SIGCONT')
    const verified = run('verify', '--data', crashed)
    check('the data of that moment verifies, with the audit log', verified.code === 0, verified.out + verified.err)

    rmSync(join(inside, 'filler'))
    await until('the journal to have room', async () => (await server.metric('storage_full')) === 0)
    check('with room it sells again', (await shop.buy(shop.boss)).status === 'TICKETED')
  } finally {
    await shop.close()
  }
}

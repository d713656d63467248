// Seeded accidents in random order, while the shop sells. After each, its owner does what the server says, or takes over unwisely.
import assert from 'node:assert/strict'
import { randomInt } from 'node:crypto'
import { cpSync, linkSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '../cluster/wait.mjs'
import { Clock, day, hour, minute } from '../compat/lib/clock.mjs'
import { S3Server } from '../support/s3-server.mjs'
import { OffsiteShop, runAside } from './offsite-shop.mjs'
import { Random } from './random-timetable.mjs'
import { newFolder, removeFolder } from './server.mjs'

export const title = 'accidents: whatever happens to folders, storage and clock, each missing order and each seat sold twice is named'

const lossMsMax = 5000
const patience = { seconds: 120, every: 200 }

/** One shop over many rounds. Buyers try every server in `running`, and `live` is the one that its owner means. */
class Story {
  running = new Set()
  /** All that the owner was shown in this round. */
  shown = ''
  folders = 0

  constructor(live, link, random) {
    Object.assign(this, { live, link, random })
  }

  pick = (list) => this.random.pick(list)
  either = () => this.pick([true, false])
  trade = () => sleep(this.random.between(200, 2200))
  twin = () => this.live.twin(join(this.live.home, `data-${++this.folders}`))

  async start(shop) {
    await shop.start()
    await shop.signInAgain()
    this.running.add(shop)
    return shop
  }

  async end(shop, how = 'kill') {
    this.running.delete(shop)
    await shop.server[how]()
    await shop.close()
  }

  async moveTo(shop) {
    if (this.running.has(this.live)) await this.end(this.live)
    removeFolder(this.live.data)
    this.live = shop
  }

  /** A copy of one instant, as a snapshot of the disk is. */
  snapshot() {
    const [copy, { server, data }] = [this.twin(), this.live]
    server.process.kill('SIGSTOP')
    cpSync(data, copy.data, { recursive: true, filter: (path) => !path.endsWith('/control') })
    server.process.kill('SIGCONT')
    return copy
  }

  async restore(...flags) {
    const shop = this.twin()
    const { code, text } = await shop.restore(shop.data, flags)
    assert.equal(code, 0, text)
    this.shown += text
    return this.start(shop)
  }

  /** The live server is gone. What was acknowledged `lossMsMax` before that must not be. */
  async recover() {
    this.lostAt = Date.now()
    await this.end(this.live)
    await this.moveTo(await this.restore('--take-over'))
  }

  /** Waits until the server is read-only and has compared itself with the copy, and reads its list. */
  async readStandby(shop) {
    await until('the server to find the other history', async () => (await shop.copy()).other_server_at, patience)
    this.shown += JSON.stringify(await shop.copy())
  }

  async takeOver(shop) {
    const { status, text } = await shop.call('POST', 'admin/take-over')
    assert.equal(status, 200, text)
    await shop.untilCopied()
    this.shown += JSON.stringify(await shop.copy()) + (await runAside(['check-restore', '--data', shop.data])).text
  }
}

const accidents = {
  async 'a copy of the folder is started'(story) {
    const copy = await story.start(story.snapshot())
    await story.trade()
    assert(!(await copy.isSelling()) && await story.live.isSelling(), 'the copy sells, or the original does not')
    await story.end(copy)
    removeFolder(copy.data)
  },

  async 'the folder is moved to another machine'(story) {
    await story.end(story.live, 'stop')
    await story.moveTo(await story.start(story.snapshot()))
    await story.takeOver(story.live)
  },

  async 'the machine is rolled back to a snapshot'(story) {
    const [snapshot, { live, link }] = [story.snapshot(), story]
    await story.trade()
    await live.untilCopied()
    await story.end(live)
    // A disk's snapshot has the same files, with their older content.
    const [position, same] = [join(live.data, 'offsite.position'), join(live.home, 'position')]
    linkSync(position, same)
    removeFolder(live.data)
    renameSync(snapshot.data, live.data)
    writeFileSync(same, readFileSync(position))
    renameSync(same, position)
    link.fault = story.pick([undefined, 'away'])
    await story.start(live)
    assert.equal(await live.isSelling(), link.fault === 'away')
    await story.trade()
    link.fault = undefined
    await story.readStandby(live)
    if (story.either()) return story.takeOver(live)
    await story.end(live)
    await story.moveTo(await story.restore('--take-over'))
  },

  async 'the folder or a file is deleted'(story) {
    const { live } = story
    rmSync(join(live.data, story.pick(['', '', 'journal.db', 'journal.db-wal', 'identity.db', 'identity.key', 'catalogue', 'stores.json'])), { recursive: true, maxRetries: 5 })
    await sleep(20)
    assert(!(await live.isSelling('data_files_lost')), 'it sells without its files')
    await story.trade()
    await story.recover()
  },

  'the server dies': (story) => story.recover(),

  async 'the copy is restored, and then the old server is stopped'(story) {
    const first = await story.restore()
    await story.live.sellOne()
    await story.end(story.live, 'stop')
    await story.readStandby(first)
    assert(!(await first.isSelling()), 'it sells without the last sales')
    await story.end(first)
    removeFolder(first.data)
    story.shown = ''
    await story.moveTo(await story.restore())
    await until('the hand-over', () => story.live.isSelling(), patience)
  },

  async 'a restored server takes over while the old one sells'(story) {
    const next = await story.restore()
    await story.takeOver(next)
    await story.readStandby(story.live)
    await story.moveTo(next)
  },

  async 'the storage is away'(story) {
    story.link.fault = 'away'
    await story.trade()
    if (story.either()) await story.end(story.live).then(() => story.start(story.live))
    assert(await story.live.isSelling(), 'selling waits for the storage')
    story.link.fault = undefined
  },

  async 'the server starts with a wrong clock'(story) {
    const { live } = story
    const { id, departure } = live.sales.findLast(({ isKept }) => isKept)
    await story.end(live, story.pick(['kill', 'stop']))
    live.clock = new Clock(Date.now() + story.pick([3 * minute, 3 * hour, 3 * day, 30 * day, 400 * day, -3 * hour, -20 * day]))
    await story.start(live)
    await story.trade()
    await story.end(live, story.pick(['kill', 'stop']))
    live.clock = undefined
    await story.start(live)
    const [{ ticket_id: ticket }] = (await live.call('GET', `orders/${id}`)).body.tickets
    assert((await live.call('GET', `admin/departures/${departure}/boarding`)).text.includes(ticket), 'a ticket has left the boarding list')
  },
}

/** Each acknowledged sale is on the live server with a seat of its own, or the owner was shown it. */
async function audit(story, sales, totals) {
  for (const sale of sales.filter(({ acknowledgedAt, isNamed }) => acknowledgedAt && !isNamed)) {
    sale.isKept = (await story.live.call('GET', `orders/${sale.id}`)).body.status === 'TICKETED'
    if (sale.isKept) continue
    sale.isNamed = [sale.reference, sale.payment].some((each) => story.shown.includes(each))
    assert(sale.isNamed, `order ${sale.id} has disappeared\n${story.shown}`)
    if (story.lostAt) totals.lossMs = Math.max(totals.lossMs, story.lostAt - sale.acknowledgedAt)
  }
  const seats = story.live.sales.filter(({ isKept }) => isKept).map(({ seat }) => seat)
  assert.equal(new Set(seats).size, seats.length, 'a seat is sold twice')
}

async function play(story, rounds, totals) {
  const { sales } = story.live
  let due = []
  for (let round = 1, audited = 0; round <= rounds; ++round) {
    // Each comes once before any comes again.
    if (!due.length) due = story.random.shuffled(Object.keys(accidents))
    const name = due.pop()
    Object.assign(story, { shown: '', lostAt: undefined })
    const [first, buying] = [sales.length, new AbortController()]
    const buyers = (async () => {
      while (!buying.signal.aborted) await Promise.allSettled([sleep(250), ...[...story.running].map((shop) => shop.sellOne())])
    })()
    try {
      await story.trade()
      await accidents[name](story).finally(() => buying.abort())
      await buyers
      await story.live.sellOne()
      await story.live.untilCopied()
      await audit(story, sales.slice(round === rounds ? 0 : audited), totals)
    } catch (error) {
      throw new Error(`round ${round}, ${name}: ${error.stack}\n${story.live.server.log.slice(-3000)}`, { cause: error })
    }
    audited = first
  }
  await story.end(story.live, 'stop')
  const verified = await runAside(['verify', '--all', '--data', story.live.data])
  assert.equal(verified.code, 0, verified.text)
  const acknowledged = sales.filter(({ acknowledgedAt }) => acknowledgedAt)
  totals.sales += acknowledged.length
  totals.named += acknowledged.filter(({ isNamed }) => isNamed).length
  totals.resold += acknowledged.length - new Set(acknowledged.map(({ seat }) => seat)).size
}

export async function drill(check, { short, seed = short ? 1 : randomInt(1e9) }) {
  const [shops, rounds] = short ? [1, Object.keys(accidents).length] : [5, 40]
  const folder = newFolder('accidents')
  const s3 = await S3Server.start(folder)
  const totals = { sales: 0, named: 0, resold: 0, lossMs: 0 }
  const stories = []
  try {
    const results = await Promise.allSettled(Array.from({ length: shops }, async (_, index) => {
      const link = await s3.openLink()
      const story = new Story(await OffsiteShop.open(folder, `shop-${index}`, s3, link.endpoint), link, new Random(`${seed}/${index}`))
      stories.push(story)
      await story.start(story.live)
      await story.live.connect()
      await story.live.sellOne()
      await audit(story, story.live.sales, totals)
      await play(story, rounds, totals)
    }))
    const failures = results.flatMap(({ reason }) => reason?.message ?? [])
    check(`seed ${seed}, ${shops * rounds} rounds: of ${totals.sales} orders, all ${totals.named} missing ones were named, among them those of ${totals.resold} seats sold again`, !failures.length, failures.join('\n'))
    if (!short) check(`the oldest order that a lost server took with it was ${totals.lossMs} ms old`, totals.lossMs <= lossMsMax)
  } finally {
    for (const shop of stories.flatMap(({ running }) => [...running])) await shop.close()
    s3.stop()
    removeFolder(folder)
  }
}

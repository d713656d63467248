// A guest's whole visit, up to the ticket in the mailbox: purchases a second, and each stage's CPU. See bench/README.md.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { judged } from '../bars.mjs'
import { median, shown } from '../figures.mjs'
import { limits, program } from '../ours.mjs'
import { purchase, Shop, stages } from './shop.mjs'

/** @typedef {{ rounds: number, seconds: number, visitors: number }} Plan */

const VISITORS_AT_ONCE = 32
const UNDELIVERED_MAX = 200
const mailThreads = { letters: 'writing the email', outbox: 'the outbox', attachments: 'its PDF and calendar file', smtp: 'SMTP' }
const sum = (numbers) => numbers.reduce((total, each) => total + each)

export const together = (work) => Promise.all(Array.from({ length: Math.min(VISITORS_AT_ONCE, limits.connections) }, work))

/** Milliseconds of CPU so far, by mail thread; all others are "rest". */
function cpuOf({ server: { pid } }) {
  const out = { rest: 0 }
  for (const task of readdirSync(`/proc/${pid}/task`)) {
    const read = (name) => readFileSync(join(`/proc/${pid}/task`, task, name), 'utf8')
    const kind = Object.keys(mailThreads).find((name) => read('comm').startsWith(name)) ?? 'rest'
    out[kind] = (out[kind] ?? 0) + Number(read('schedstat').split(' ')[0]) / 1e6
  }
  return out
}

/** @returns {Promise<(unused: unknown, n: number) => Promise<unknown>>} a sign-in of the nth member of a crowd */
async function signUpCrowd(shop) {
  const account = (n) => ({ username: `member${n}`, password: 'a-long-enough-password' })
  await together((_, n) => shop.post('accounts', { ...account(n), email: `member${n}@example.org` }))
  return (_, n) => shop.post('sessions', account(n))
}

/** Buyers come as fast as their tickets arrive. */
async function deliveredPerSecond(binary, { seconds }, { hasCrowd } = {}) {
  const shop = await Shop.open(binary)
  const signIn = hasCrowd && await signUpCrowd(shop)
  let [isOver, signIns] = [false, 0]
  const load = Promise.all([
    together(async () => {
      while (!isOver) await (shop.unanswered.size > UNDELIVERED_MAX ? sleep(20) : shop.visit())
    }),
    signIn && together(async (...member) => {
      while (!isOver) await signIn(...member).then(() => ++signIns)
    }),
  ])
  await sleep(3000 * limits.warmUpSeconds)
  const before = { delivered: shop.waits.length, signIns }
  await sleep(seconds * 1000)
  const rates = { delivered: (shop.waits.length - before.delivered) / seconds, signIns: (signIns - before.signIns) / seconds }
  isOver = true
  await load
  await shop.close()
  return rates
}

/** The visitors pass each stage together, so that its cost stands apart. */
async function stageCosts(plan) {
  const shop = await Shop.open(program)
  await together(async () => {
    while (shop.visitors < plan.visitors) await shop.visit()
  })
  await shop.untilDelivered()
  const visitors = Array.from({ length: plan.visitors }, () => shop.newVisitor())
  const [costs, first] = [{}, cpuOf(shop)]
  for (const [name, stage] of Object.entries(stages)) {
    const [before, left] = [cpuOf(shop).rest, [...visitors]]
    await together(async () => {
      while (left.length > 0) await stage(left.pop(), shop)
    })
    await shop.untilDelivered()
    costs[name] = (cpuOf(shop).rest - before) / visitors.length
  }
  const last = cpuOf(shop)
  for (const [thread, name] of Object.entries(mailThreads)) costs[name] = (last[thread] - first[thread]) / visitors.length
  const signIn = await signUpCrowd(shop)
  const before = cpuOf(shop).rest
  const { length } = await together(signIn)
  const signInMs = (cpuOf(shop).rest - before) / length
  await shop.close()
  return { costs, signInMs }
}

/** The CPU of a ticket's PDF for a name that the server has not printed before. */
async function printCost(binary, plan) {
  const shop = await Shop.open(binary)
  const visitors = Array.from({ length: Math.ceil(plan.visitors / 10) + 1 }, () => shop.newVisitor())
  for (const visitor of visitors) {
    for (const name of purchase) await stages[name](visitor, shop)
  }
  await shop.untilDelivered()
  const print = ({ order, headers }) => shop.send('GET', `${order}/tickets.pdf`, headers)
  // A restart forgets the glyphs of the emails.
  await shop.server.stop()
  await shop.start()
  const { length: pdfBytes } = await print(visitors.pop())
  const before = cpuOf(shop).rest
  for (const visitor of visitors) await print(visitor)
  const pdfMs = (cpuOf(shop).rest - before) / visitors.length
  await shop.close()
  return { pdfMs, pdfBytes }
}

/**
 * @param {Plan} plan
 * @param {string | undefined} baseline another release's program
 * @param {(text: string) => void} say
 */
export async function measureVisit(plan, baseline, say) {
  const turns = [
    ...Object.entries({ ours: program, baseline }).filter(([, binary]) => binary)
      .map(([who, binary]) => [who, async () => ({ ...await deliveredPerSecond(binary, plan), ...await printCost(binary, plan) })]),
    ['crowd', () => deliveredPerSecond(program, plan, { hasCrowd: true })],
  ]
  const rounds = {}
  for (let round = 1; round <= plan.rounds; ++round, turns.reverse()) {
    for (const [who, measure] of turns) {
      (rounds[who] ??= []).push(await measure())
      say(`visit, round ${round}, ${who}: ${shown(rounds[who].at(-1).delivered)} tickets a second`)
    }
  }
  const mediansOf = (all) => Object.fromEntries(Object.keys(all[0]).map((name) => [name, median(all.map((each) => each[name]))]))
  return { ...Object.fromEntries(Object.entries(rounds).map(([who, all]) => [who, mediansOf(all)])), ...await stageCosts(plan), rounds }
}

export function visitRows({ ours, baseline, crowd, costs, signInMs }) {
  const total = sum(Object.values(costs))
  const versus = (measure, name, unit, bar) => ({ measure, ours: ours[name], unit, ...(baseline && { rival: baseline[name], ...bar }) })
  return [
    versus('whole visits with the ticket delivered, against the baseline', 'delivered', '/s', { atLeast: 15 }),
    { measure: '  beside a crowd that signs in, against without', ours: crowd.delivered, rival: ours.delivered, unit: '/s' },
    { measure: '  its sign-ins', ours: crowd.signIns, unit: '/s' },
    { measure: "the server's CPU for a visit", ours: total, unit: ' ms' },
    ...Object.entries(costs).map(([name, ms]) => ({ measure: `  ${name}`, ours: ms, rival: total, unit: ' ms' })),
    { measure: '  more for a sign-in by password', ours: signInMs, unit: ' ms' },
    versus("CPU of a new name's PDF, against the baseline", 'pdfMs', ' ms'),
    versus('  its size', 'pdfBytes', ' B'),
  ].map(judged)
}

// The fixture's history: ten days of a small operator, ending in a crash. Writes the archives and the manifest.
import { randomBytes } from 'node:crypto'
import { mkdtempSync } from 'node:fs'
import { join } from 'node:path'
import { Inbox } from '../../drill/guest-mail.mjs'
import { mockProviders } from '../../drill/mock-providers.mjs'
import { Clock, day, hour, minute } from '../lib/clock.mjs'
import { EventEndpoints } from '../lib/event-endpoints.mjs'
import { HttpMock } from '../lib/http-mock.mjs'
import { awaitJob, runJob } from '../lib/jobs.mjs'
import { awaitCopy, connectCopy } from '../lib/offsite.mjs'
import { run } from '../lib/process.mjs'
import { password, randomLoopback, Server } from '../lib/server.mjs'
import { waitFor } from '../lib/wait.mjs'
import { lastInvoice, seedFirstMonth, seedMonthEnd } from './accounting.mjs'
import { awaitSilentTerminals, seedAgency, seedTasks, seedUnassignedTasks } from './agency.mjs'
import { seedAirOffice, seedFlightTasks, seedPendingFlightTask } from './agency-air.mjs'
import { seedApprovals, seedBackOffice, seedConnection, seedImports, seedShopAppearance } from './back-office.mjs'
import { seedBookings, seedFaresAndExtras } from './bookings.mjs'
import { seedCards, seedCardUse } from './cards.mjs'
import { seedCatalogVersions, seedDrafts, seedSellingSettings } from './catalog.mjs'
import { seedGuestOrder, seedPromoCodes } from './checkout.mjs'
import { seedClosedShift, seedOpenShift, seedTenders } from './counter.mjs'
import { seedDepartureStatus } from './departure-status.mjs'
import { seedBoarding, seedDriver } from './drivers.mjs'
import { createAccounts, seedIdentity, seedInvitation, seedRenewableSession, signInAll } from './identity.mjs'
import { importNetwork } from './network.mjs'
import { seedProviderPayments, seedTopUps } from './providers.mjs'
import * as sales from './sales.mjs'
import { SignOnProvider } from './sign-on.mjs'
import { seedWatchFolder } from './watch.mjs'

const mailReplies = { 'bounced@example.org': 550, 'deferred@example.org': 451 }
const httpReplies = { ok: { status: 204 }, gone: { status: 410 }, busy: { status: 503, headers: { 'retry-after': '86400' } } }

async function restart(context, step) {
  const code = await context.server.stop()
  if (code !== 0) throw new Error(`the server ended with ${code}: ${context.server.process.output}`)
  context.clock.advance(step)
  await context.server.start()
}

// Providers switch the sandbox off, so they are configured for one run only. It also delivers events, which leaves the later ones undelivered.
async function seedWithProviders(context) {
  const { server, scratch } = context
  const usualFlags = server.flags
  const endpoints = await new EventEndpoints().start(scratch, ['crm'])
  context.providers = await mockProviders(mkdtempSync(join(scratch, 'providers-')))
  server.flags = [...usualFlags, '--payments', context.providers.file, ...endpoints.flags()]
  await restart(context, minute)
  for (const step of [seedTopUps, seedProviderPayments]) await step(context)
  await waitFor('the events', () => endpoints.received('crm').some(({ type }) => type === 'chepiao.payment.abandoned.v1'))
  server.flags = usualFlags
  await restart(context, minute)
}

// Each failed attempt lengthens the back-off, until no retry falls into a test run.
async function seedOutbox(context) {
  const { server, tokens, mail } = context
  await server.call(await server.signIn('deferred'), 'POST', 'me/password', { old_password: password, password: `${password}-new` })
  await server.call(undefined, 'POST', 'password-recoveries', { account: 'bounced' })
  await waitFor('the bounce', () => mail.attempts.includes('bounced@example.org'))
  for (const [attempts, step] of [[1, minute], [2, 2 * minute], [3, 5 * minute], [4, 20 * minute], [5]]) {
    await waitFor(`attempt ${attempts}`, async () => {
      const { letters } = await server.call(tokens.admin, 'GET', 'admin/letters?status=waiting')
      // Push messages are not waited for, because their receiver asks for a pause of a day.
      return letters.some(({ kind, attempts: made }) => kind === 'password_changed' && made >= attempts)
    })
    if (step) await restart(context, step)
  }
}

async function seedDailyJobs({ server, tokens }) {
  await runJob(server, tokens.admin, 'checkpoint')
  await server.call(tokens.admin, 'POST', 'admin/jobs/agencies/pause')
}

// The last 27th that is at least eleven days ago, so that a month ends within the ten days.
// 09:00 at the operator's is after the daily jobs, and before the trains leave at noon.
function firstDay() {
  const start = new Date((Math.floor(Date.now() / day) - 11) * day + hour)
  return start.setUTCMonth(start.getUTCMonth() - (start.getUTCDate() < 27 ? 1 : 0), 27)
}

// The copy is then disconnected, because the server would look for it under this run's path.
async function packOffsiteCopy(release, { server, tokens }, folder) {
  await awaitCopy(server, tokens.admin)
  release.pack('offsite', folder)
  await server.call(tokens.admin, 'DELETE', 'admin/connections/offsite')
}

export async function seed(release, scratch) {
  const clock = new Clock(firstDay())
  const data = join(scratch, 'server')
  await importNetwork(clock, join(scratch, 'feed'), data)

  // Callbacks and push messages may go to a few ports only, so the receiver takes a loopback address of its own.
  const address = randomLoopback()
  const receiver = await new HttpMock(({ url }) => httpReplies[url.split('/')[1]]).start(8443, address)
  const mail = await Object.assign(new Inbox(), { replyTo: (to) => mailReplies[to] ?? 250 }).start()
  const provider = await new SignOnProvider(clock).start(join(scratch, 'sign-on.toml'))
  const server = new Server(clock, data, [...mail.flags(), '--callback-network', address, '--sign-on', join(scratch, 'sign-on.toml'), '--archive-base-days', '0'])
  const context = { server, clock, scratch, receiver, mail, tokens: {}, secrets: { bookings: {} } }

  await server.start()
  for (const step of [createAccounts, signInAll, seedIdentity, sales.seedPastOrders, seedAgency, seedSellingSettings, seedShopAppearance, seedClosedShift, seedCards, sales.seedEndedSale, seedFirstMonth]) await step(context)
  await provider.signIn(server)
  await run(clock, 'keys', 'rotate', '--data', data)

  await restart(context, 10 * day)
  await signInAll(context)
  await awaitJob(server, context.tokens.admin, 'archive')
  for (const step of [sales.seedOrders, sales.seedDisruptions, sales.seedWaitlist, sales.seedWatchJobs, sales.seedWaitingRoom]) await step(context)
  for (const step of [seedCatalogVersions, seedDepartureStatus, seedPromoCodes, seedGuestOrder, seedBackOffice, seedAirOffice]) await step(context)
  for (const step of [seedFaresAndExtras, seedBookings, seedCardUse, seedTenders, seedOpenShift, seedDriver, seedInvitation]) await step(context)
  for (const step of [seedMonthEnd, seedApprovals, seedImports]) await step(context)
  await seedWithProviders(context)
  await runJob(server, context.tokens.admin, 'archive') // with this base, the first day's rows are pruned
  await seedFlightTasks(context)
  release.pack('agent', await seedTasks(context))
  await awaitSilentTerminals(context)
  await seedOutbox(context)

  const copy = { folder: join(scratch, 'offsite'), recovery_key: randomBytes(20).toString('hex') }
  await connectCopy(server, context.tokens.admin, copy)

  // Both journals have a snapshot from the last stop, and the off-site copy has a base. What follows is in their tails only.
  for (const step of [seedBoarding, sales.seedCheckIn, sales.seedIdempotentOrder, seedUnassignedTasks, seedPendingFlightTask, seedDrafts, seedConnection, seedRenewableSession, seedDailyJobs]) await step(context)
  release.pack('watch', await seedWatchFolder(context))
  // The outbox and the agency databases stay under the old key until the next start.
  await run(clock, 'keys', 'rotate', '--data', data)
  const { checkpoint } = await server.call(context.tokens.admin, 'GET', 'admin/logbook/checkpoint')
  Object.assign(context.secrets, { last_invoice: await lastInvoice(context), recovery_key: copy.recovery_key })
  await packOffsiteCopy(release, context, copy.folder)
  await run(clock, 'backup', join(scratch, 'backup'), '--data', data)
  release.pack('backup', join(scratch, 'backup'))
  await server.stop('SIGKILL')
  release.pack('server', data)
  release.writeJson('manifest', { release: release.name, frozen_at: clock.timestamp(minute), checkpoint, tokens: context.tokens, ...context.secrets })
}

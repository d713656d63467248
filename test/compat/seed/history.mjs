// The fixture's history: ten days of a small operator, ending in a crash. Writes the archives and the manifest.
import { join } from 'node:path'
import { Clock, day, hour, minute } from '../lib/clock.mjs'
import { HttpMock } from '../lib/http-mock.mjs'
import { MailServer } from '../lib/mail-server.mjs'
import { run } from '../lib/process.mjs'
import { password, randomLoopback, Server } from '../lib/server.mjs'
import { waitFor } from '../lib/wait.mjs'
import { awaitSilentTerminals, seedAgency, seedTasks, seedUnassignedTasks } from './agency.mjs'
import { createAccounts, seedIdentity, seedRenewableSession, signInAll } from './identity.mjs'
import { importNetwork } from './network.mjs'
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

// Each failed attempt lengthens the back-off, until no retry falls into a test run.
async function seedOutbox(context, mail) {
  const { server, tokens } = context
  await server.call(await server.signIn('deferred'), 'POST', 'me/password', { old_password: password, password: `${password}-new` })
  await server.call(undefined, 'POST', 'password-recoveries', { account: 'bounced' })
  await waitFor('the bounce', () => mail.attempts.includes('bounced@example.org'))
  for (const [attempts, step] of [[1, minute], [2, 2 * minute], [3, 5 * minute], [4, 20 * minute], [5]]) {
    await waitFor(`attempt ${attempts}`, async () => {
      const { letters } = await server.call(tokens.admin, 'GET', 'admin/letters?status=waiting')
      return letters.length >= 2 && letters.every((letter) => letter.attempts >= attempts)
    })
    if (step) await restart(context, step)
  }
}

async function seedDailyJobs({ server, clock, tokens }) {
  await run(clock, 'jobs', 'run', 'checkpoint', '--data', server.data)
  await server.call(tokens.admin, 'POST', 'admin/jobs/agencies/pause')
}

export async function seed(release, scratch) {
  // 09:00 at the operator's: after the daily jobs, and before the trains leave at noon.
  const clock = new Clock((Math.floor(Date.now() / day) - 11) * day + hour)
  const data = join(scratch, 'server')
  await importNetwork(clock, join(scratch, 'feed'), data)

  // Callbacks and push messages may go to a few ports only, so the receiver takes a loopback address of its own.
  const address = randomLoopback()
  const receiver = await new HttpMock(({ url }) => httpReplies[url.split('/')[1]]).start(8443, address)
  const mail = await new MailServer((to) => mailReplies[to] ?? 250).start()
  const provider = await new SignOnProvider(clock).start(join(scratch, 'sign-on.toml'))
  const server = new Server(clock, data, [...mail.flags(), '--callback-network', address, '--sign-on', join(scratch, 'sign-on.toml')])
  const context = { server, clock, scratch, receiver, tokens: {}, secrets: {} }

  await server.start()
  for (const step of [createAccounts, signInAll, seedIdentity, sales.seedPastOrders, seedAgency]) await step(context)
  await provider.signIn(server)
  await run(clock, 'keys', 'rotate', '--data', data)

  await restart(context, 10 * day)
  for (const step of [signInAll, sales.seedOrders, sales.seedDisruptions, sales.seedWaitlist, sales.seedWatchJobs, sales.seedWaitingRoom]) await step(context)
  release.pack('agent', await seedTasks(context))
  await awaitSilentTerminals(context)
  await seedOutbox(context, mail)

  // Both journals have a snapshot from the last stop. What follows is in their tails only.
  for (const step of [sales.seedCheckIn, sales.seedIdempotentOrder, seedUnassignedTasks, seedRenewableSession, seedDailyJobs]) await step(context)
  release.pack('watch', await seedWatchFolder(context))
  const { checkpoint } = await server.call(context.tokens.admin, 'GET', 'admin/logbook/checkpoint')
  await run(clock, 'backup', join(scratch, 'backup'), '--data', data)
  release.pack('backup', join(scratch, 'backup'))
  await server.stop('SIGKILL')
  release.pack('server', data)
  release.writeJson('manifest', { frozen_at: clock.timestamp(minute), checkpoint, tokens: context.tokens, ...context.secrets })
}

// Running one of a server's daily jobs, and waiting for its end.
import { run } from '../drill/server.mjs'
import { until } from './wait.mjs'

async function runOnce(server, name) {
  const lines = () => server.output.match(new RegExp(`(?<!run-)job ${name}\\b.*`, 'g')) ?? []
  const before = await until(`the job ${name} to be accepted`, () => {
    const seen = lines()
    return run('jobs', 'run', name, '--data', server.data).code === 0 && seen
  })
  return until(`the job ${name} to end`, () => lines().length > before.length && lines().at(-1), { seconds: 600, every: 2 })
}

/** Waits for the jobs that were due at the server's start. They run in order, and "reports" is the last. */
export const finishDueJobs = (server) => runOnce(server, 'reports')

/** Returns the job's line in the log, which says "failed" if it did. */
export async function runJob(server, name) {
  await finishDueJobs(server)
  return runOnce(server, name)
}

// The server's daily jobs, which run in the background.
import assert from 'node:assert/strict'
import { run } from './process.mjs'
import { waitFor } from './wait.mjs'

// Resolves when a run that began after the server's start has succeeded.
export async function awaitJob(server, adminToken, name) {
  const job = await waitFor(`the job ${name}`, async () => {
    const { jobs } = await server.call(adminToken, 'GET', 'admin/jobs')
    return jobs.find((each) => each.name === name && !each.running && Date.parse(each.started_at) >= server.startedAt)
  })
  assert.equal(job.outcome, 'done', job.said)
}

// The job must not have run since the server's start.
export async function runJob(server, adminToken, name) {
  await run(server.clock, 'jobs', 'run', name, '--data', server.data)
  await awaitJob(server, adminToken, name)
}

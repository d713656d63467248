// Every public name of the release still exists.
import assert from 'node:assert/strict'
import { assertNone } from '../lib/compare.mjs'
import { collectNames, serveWithEvents } from '../lib/names.mjs'
import { replay } from '../lib/responses.mjs'

// Lines of a release's lists that were wrong, each with the line that must exist in its place. The name and the samples are unchanged.
const corrections = new Map([
  ['chepiao_journal_flush_seconds_total gauge', 'chepiao_journal_flush_seconds_total counter'],
  // An unverified address is no longer a reason to send nothing.
  ['unconfirmed_email', 'no_email'].map((reason) => `POST /api/v1/admin/departures/{id}/message-previews 200 unreachable[].reason=${reason}`),
])

// Release 003bb6a had none of these interfaces.
const laterLists = ['grpc', 'event-fields', 'python']

export async function names(fixture, check) {
  const { release, manifest } = fixture
  const server = await serveWithEvents(fixture)
  // Some metrics have no labels until they have counted something.
  await replay(server, manifest, release.readJson('responses'))
  const current = await collectNames({ fixture, server, watch: await fixture.watch(server), adminToken: manifest.tokens.admin, knownRoutes: release.readList('routes') })
  for (const [list, lines] of Object.entries(current)) {
    if (release.name === '003bb6a' && laterLists.includes(list)) continue
    await check(`all ${list} exist`, () => {
      const [recorded, existing] = [release.readList(list).map((line) => corrections.get(line) ?? line), new Set(lines)]
      assert(recorded.length > 0, `${list}.txt is empty`)
      assertNone(recorded.filter((line) => !existing.has(line)).map((line) => `gone: ${line}`))
    })
  }
}

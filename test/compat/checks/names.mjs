// Every public name of the release still exists.
import assert from 'node:assert/strict'
import { assertNone } from '../lib/compare.mjs'
import { collectNames } from '../lib/names.mjs'
import { replay } from '../lib/responses.mjs'

export async function names(fixture, check) {
  const { release, manifest } = fixture
  const server = await fixture.serve()
  // Some metrics have no labels until they have counted something.
  await replay(server, manifest, release.readJson('responses'))
  const current = await collectNames({ server, watch: await fixture.watch(server), adminToken: manifest.tokens.admin, knownRoutes: release.readList('routes') })
  for (const [list, lines] of Object.entries(current)) {
    await check(`all ${list} exist`, () => {
      const [recorded, existing] = [release.readList(list), new Set(lines)]
      assert(recorded.length > 0, `${list}.txt is empty`)
      assertNone(recorded.filter((line) => !existing.has(line)).map((line) => `gone: ${line}`))
    })
  }
}

// The release's journal is published as the same events, and delivery resumes at the stored position.
import assert from 'node:assert/strict'
import { assertNone, differences } from '../lib/compare.mjs'
import { deliverFrozenEvents } from '../lib/event-endpoints.mjs'

export async function events(fixture, check) {
  if (!fixture.release.has('events.json')) return
  const recorded = fixture.release.readJson('events')
  const current = await deliverFrozenEvents(fixture)
  // A later release may add types.
  const types = new Set(recorded.all.map(({ type }) => type))
  const known = current.all.filter(({ type }) => types.has(type))

  await check(`a new endpoint gets the ${recorded.all.length} recorded events`, () => {
    assert(recorded.all.length > 0)
    assertNone(differences(recorded.all, known))
  })
  await check('a known endpoint gets only those that it had missed', () => {
    assert(recorded.undelivered.length > 0 && recorded.undelivered.length < recorded.all.length)
    assert.deepEqual(current.undelivered.filter((id) => known.some((event) => event.id === id)), recorded.undelivered)
  })
}

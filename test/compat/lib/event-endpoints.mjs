// Two webhook endpoints for published events: `crm` has a stored position in the fixture, and `fresh` starts at the beginning of the journal.
import { mkdtempSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { newSecret } from '../../drill/webhook-receiver.mjs'
import { HttpMock } from './http-mock.mjs'
import { waitFor } from './wait.mjs'

export class EventEndpoints {
  async start(scratch, names = ['crm', 'fresh']) {
    this.mock = await new HttpMock(() => ({ status: 204 })).start()
    this.file = join(mkdtempSync(join(scratch, 'webhooks-')), 'webhooks.toml')
    writeFileSync(this.file, names.map((name) => `[[endpoint]]\nname = "${name}"\nurl = "${this.mock.origin}/${name}"\nsecret = "${newSecret()}"\n`).join(''))
    return this
  }

  // For `chepiao serve`.
  flags() {
    return ['--webhooks', this.file]
  }

  // Delivery is at least once, so repeats are dropped.
  received(name) {
    const events = this.mock.requests.filter(({ url }) => url === `/${name}`).flatMap(({ text }) => JSON.parse(text))
    return [...new Map(events.map((event) => [event.id, event])).values()]
  }
}

// Resolves to the events that each endpoint gets from the journal as it was frozen.
export async function deliverFrozenEvents(fixture) {
  const endpoints = await new EventEndpoints().start(fixture.scratch)
  await fixture.serve(undefined, endpoints.flags())
  // Every start is an event, and the frozen ones are at least a minute older than this one.
  const isThisStart = ({ type, time }) => type === 'chepiao.journal.started.v1' && Date.parse(time) >= Date.parse(fixture.manifest.frozen_at)
  const frozenEvents = (name) => waitFor(`the events of ${name}`, () => {
    const events = endpoints.received(name)
    const end = events.findIndex(isThisStart)
    return end >= 0 && events.slice(0, end)
  })
  return { all: await frozenEvents('fresh'), undelivered: (await frozenEvents('crm')).map(({ id }) => id) }
}

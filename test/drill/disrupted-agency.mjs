// An agency whose users book at the host, and the operator's dispatcher who disrupts their trains.
import { setTimeout as sleep } from 'node:timers/promises'
import { Agency, office } from './agency-office.mjs'

export const own = '/api/v1/agency'
const months = 'JANFEBMARAPRMAYJUNJULAUGSEPOCTNOVDEC'

// The first true value of `look`.
export async function until(what, look, seconds = 60) {
  for (const end = Date.now() + seconds * 1000; Date.now() < end; await sleep(20)) {
    const seen = await look()
    if (seen) return seen
  }
  throw new Error(`timed out: ${what}`)
}

export class DisruptedAgency extends Agency {
  documents = 0

  async host(text, token = this.user) {
    const screen = await this.type(`SI:${office}^${text}`, token)
    if (screen.code !== 'ok') throw new Error(`${text}: ${screen.text}`)
    return screen
  }

  // A PNR with seats on the first train of the day.
  async hold(date, names = ['LI/NA']) {
    const day = date.slice(8) + months.substr(3 * (date.slice(5, 7) - 1), 3)
    const documents = names.map((_, i) => `SSR FOID CR HK/PPE${20_000_000 + ++this.documents}/P${i + 1}`)
    const people = names.map((name) => `NM1${name}`)
    return (await this.host([`AV:AAAEEE/${day}`, `SD1O${names.length}`, ...people, ...documents, 'CT13800000000', '@'].join('^'))).data.pnr
  }

  async ticket(date, names) {
    const pnr = await this.hold(date, names)
    await this.host(`RT${pnr}^ETDZ:1^IG`)
    return pnr
  }

  // The departure ids of a day, by train number.
  async departures(date) {
    const { journeys } = await this.told('GET', `/api/v1/journeys?from=AAA&to=EEE&date=${date}`)
    return Object.fromEntries(journeys.filter(({ legs }) => legs.length === 1).map(({ legs: [leg] }) => [leg.service, leg.departure_id]))
  }

  dispatch(departure, action, body = {}) {
    return this.told('POST', `/api/v1/admin/departures/${departure}/${action}`, body)
  }

  // Returns the key.
  async subscribe(callbacks, tier = 'hmac') {
    const key = await this.newKey(tier)
    await this.told('PUT', `${own}/disruption-callback`, { key_id: key.key_id, url: callbacks.urlFor(`disruptions-${tier}`, key) }, this.user)
    return key
  }

  async inbox(token = this.user) {
    return (await this.told('GET', `${own}/notices`, undefined, token)).notices.filter(({ kind }) => kind === 'disruption')
  }

  // Newest first.
  async disruptions(reference, token = this.user) {
    return (await this.told('GET', `${own}/disruptions?reference=${reference}`, undefined, token)).disruptions
  }

  // Waits until the newest disruption of the PNR is this one.
  latest(pnr, event, token) {
    return until(`${event} of ${pnr}`, async () => (await this.disruptions(pnr, token)).slice(0, 1).find(({ details }) => details.event === event))
  }
}

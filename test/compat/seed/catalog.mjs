// Catalog versions from settings, a draft and a rollback, and drafts that are open, scheduled or hold a feed.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { zip } from '../../drill/zip-writer.mjs'
import { day } from '../lib/clock.mjs'
import { branchLeg, leg } from '../lib/orders.mjs'
import { waitFor } from '../lib/wait.mjs'
import { party, Shop } from './sales.mjs'

const drafts = 'admin/catalog/drafts'

class Draft {
  async create(context, name) {
    this.admin = new Shop(context, 'admin')
    this.path = `${drafts}/${(await this.admin.call('POST', drafts, { name, comment: `Notes on ${name}` })).id}`
    return this
  }

  read(entity) {
    return this.admin.call('GET', entity ? `${this.path}/${entity}` : this.path)
  }

  add(entity, value) {
    return this.admin.call('PUT', `${this.path}/${entity}`, value)
  }

  async change(entity, edit) {
    const value = await this.read(entity)
    return this.admin.call('PUT', `${this.path}/${entity}`, edit(value), { headers: { 'if-match': value.etag } })
  }

  async remove(entity) {
    return this.admin.call('DELETE', `${this.path}/${entity}`, undefined, { headers: { 'if-match': (await this.read(entity)).etag } })
  }

  async activate(options) {
    return this.admin.call('POST', `${this.path}/activation`, { revision: (await this.read()).revision, ...options })
  }
}

const anHourLater = (time) => time && time.replace(/^\d+/, (hours) => String(Number(hours) + 1))

export async function seedSellingSettings(context) {
  const values = { 'guest-checkout': 'on', 'identity-documents': 'optional', 'fee-free-delay-minutes': 45, 'passengers-per-order': 6 }
  await new Shop(context, 'admin').call('PATCH', 'admin/catalog/settings', { values, comment: 'Open the shop to guests' })
}

// Thirteen days from now, X1 is retimed under its tickets and waitlist requests, X2 merges into its twin X3, X5 is withdrawn, and X6 is added.
export async function seedCatalogVersions(context) {
  const [carol, admin] = ['carol', 'admin'].map((user) => new Shop(context, user))
  const [retimed, merged] = await Promise.all(['X1', 'X2'].map((service) => carol.departure(13, service)))
  for (const size of [5, 5]) await carol.buy(retimed, size)
  await carol.joinWaitlist(retimed)
  await carol.pay(await carol.call('POST', 'waitlist', { wishes: [leg(retimed)], passengers: party(1), added_trains: true }))
  await carol.buy(merged)
  const branch = await branchLeg(context.server, context.clock.date(13))
  const withdrawn = branch.departure_id
  context.secrets.withdrawn_departure = withdrawn
  await carol.pay(await carol.call('POST', 'orders', { legs: [branch], passengers: party(1) }))

  const draft = await new Draft().create(context, 'Track works')
  await draft.change(`departures/${retimed}`, ({ stops }) => ({ stops: stops.map((stop) => ({ ...stop, arrive: anHourLater(stop.arrive), depart: anHourLater(stop.depart) })) }))
  for (const departure of [merged, withdrawn]) await draft.remove(`departures/${departure}`)
  const stops = [{ station: 'AAA', depart: '18:00', km: 0 }, { station: 'EEE', arrive: '19:00', km: 200 }]
  await draft.add('services/X6', { numbers: ['X6'], kind: 'X', formation: 'drill', days: { weekdays: [], added: [context.clock.date(13)] }, stops })
  await draft.add('stations/GGG', { name: '示例港', name_en: 'Example Harbour', other_names: ['Old Harbour'], latitude: 31.25, longitude: 121.5 })
  await draft.add('sale-times/GGG', { time: '08:00' })
  await draft.activate({ on_conflict: 'move' })

  const version = (await admin.call('GET', 'admin/catalog/versions')).versions.find((each) => each.in_force).number
  const mistake = await new Draft().create(context, 'Wrong fare')
  await mistake.add('fares/AAA,EEE,second', { amount: 100 })
  await mistake.activate()
  await admin.call('POST', `admin/catalog/versions/${version}/rollback`, { comment: 'The fare was a typo' })
}

export async function seedDrafts(context) {
  const open = await new Draft().create(context, 'Harbour branch')
  await open.add('services/H1', { numbers: ['H1'], formation: 'drill', days: 'daily', stops: [{ station: 'FFF', depart: '16:00', km: 0 }, { station: 'GGG', arrive: '16:30', km: 20 }] })

  const scheduled = await new Draft().create(context, 'Next fares')
  await scheduled.add('fares/AAA,EEE,second', { amount: 21_000 })
  await scheduled.activate({ at: context.clock.timestamp(30 * day) })

  const upload = await new Draft().create(context, 'Uploaded timetable')
  const feed = join(context.scratch, 'feed')
  const response = await fetch(`http://127.0.0.1:${context.server.port}/api/v1/${upload.path}/feed`, {
    method: 'PUT',
    headers: { authorization: `Bearer ${context.tokens.admin}`, 'content-type': 'application/zip' },
    body: zip(readdirSync(feed).map((name) => [name, readFileSync(join(feed, name))])),
  })
  if (!response.ok) throw new Error(`the upload failed: ${await response.text()}`)
  await waitFor('the import of the upload', async () => (await upload.read()).feed?.report)
}

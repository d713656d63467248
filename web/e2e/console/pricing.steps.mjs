// Steps on the fare pages that several stories share.
import { run } from '../../../test/drill/server.mjs'
import { activateWorkingDraft } from './catalog.steps.mjs'
import { apiClient } from './harness.mjs'

export async function activateEdits(api, edits, name = 'Edits') {
  const draft = `/admin/catalog/drafts/${(await api('POST', '/admin/catalog/drafts', { name })).id}`
  const { revision } = await api('POST', `${draft}/edits`, { edits })
  await api('POST', `${draft}/activation`, { revision })
}

// Gives an empty server an administrator and a three-stop coach line through the API, and signs in.
export async function openOnCoachLine(open, server) {
  const account = { username: 'owner', password: 'a long password 1' }
  await apiClient(server.url)('POST', '/accounts', { ...account, email: 'owner@example.org' })
  run('staff', 'appoint', account.username, '--data', server.program.data)
  const person = await open(account)
  await person.api('PATCH', '/admin/catalog/settings', { values: { name: 'Coast Coaches', currency: 'EUR', zone: 'Europe/Lisbon' } })
  await person.api('PUT', '/admin/languages', { languages: ['zh', 'en'] })
  const stops = [{ station: 'LIS', depart: '08:00', km: 0 }, { station: 'CBR', arrive: '10:00', depart: '10:05', km: 200 }, { station: 'OPO', arrive: '11:30', km: 313 }]
  await activateEdits(person.api, [
    ...Object.entries({ LIS: 'Lisboa', CBR: 'Coimbra', OPO: 'Porto' }).map(([key, name]) => ({ collection: 'stations', key, value: { name } })),
    { collection: 'services', key: 'C1', value: { numbers: ['C1'], formation: 'bus45', days: 'daily', stops } },
    { collection: 'fares', key: 'LIS,OPO,seat', value: { amount: 1990 } },
  ], 'First line')
  return person
}

export const fareCell = ({ field }, from, to) => field(`${from} → ${to}`)

// Types a fare into the matrix of the first service, and saves it to the working draft. Stations are
// named as the page shows them, and `price` is text such as '21.50'.
export async function draftFare(person, { from, to, price }) {
  const { page, t, button, goto } = person
  await goto('/catalog/fares')
  await fareCell(person, from, to).fill(price)
  await button(t('c.pricing.matrix.save')).click()
  await page.getByText(t('c.pricing.savedToDraft')).waitFor()
}

// The same, and puts it in force. Returns the number of the new version.
export async function changeFare(person, fare) {
  await draftFare(person, fare)
  return activateWorkingDraft(person)
}

// The steps of the first run, for the stories that start from an empty folder.
import assert from 'node:assert/strict'
import { pasteStops } from './catalog.steps.mjs'

export const administrator = { username: 'owner', password: 'a long first password', email: 'owner@example.org' }

// Opens the link that the program printed.
export async function openSetupLink({ page, url }, server) {
  const link = server.program.output.match(/\/console\/setup#token=[\w-]+/)
  assert(link, `no setup link in:\n${server.program.output}`)
  await page.goto(url + link[0])
}

export async function createAdministrator({ t, field, button }, { username, password, email } = administrator) {
  await field(t('account.username')).fill(username)
  await field(t('account.email')).fill(email)
  await field(t('account.password')).fill(password)
  await field(t('c.setup.administrator.repeat')).fill(password)
  await button(t('c.setup.administrator.action')).click()
  await field(t('c.setup.operator.name')).waitFor()
}

export async function describeOperator({ t, field, button }, { name, currency, zone }) {
  await field(t('c.setup.operator.name')).fill(name)
  await field(t('c.setup.operator.currency')).selectOption(currency)
  await field(t('c.setup.operator.zone')).selectOption(zone)
  await button(t('c.setup.continue')).click()
  await field(t('c.setup.line.number')).waitFor()
}

// Each stop is [name, arrival, departure]. They are pasted as from a spreadsheet.
export async function fillLine(person, { number, stops, seats, fare, returnAt = '' }) {
  const { t, field } = person
  await field(t('c.setup.line.number')).fill(number)
  await pasteStops(person, stops.map((stop) => stop.join('\t')).join('\n'))
  await field(t('c.setup.line.returnAt')).fill(returnAt)
  await field(t('c.setup.line.seats')).fill(String(seats))
  await field(t('c.setup.line.fare')).fill(fare)
}

export async function continueToReview({ t, button }) {
  await button(t('c.setup.continue')).click()
  await button(t('c.setup.review.action')).waitFor()
}

export async function activate({ t, button, page }) {
  await button(t('c.setup.review.action')).click()
  await page.waitForURL('**/console/go-live')
}

export const coastCoaches = { name: 'Coast Coaches', currency: 'EUR', zone: 'Europe/Lisbon' }
export const firstLine = { number: 'C1', seats: 50, fare: '19.90', returnAt: '14:00', stops: [['Lisboa', '', '08:00'], ['Coimbra', '10:00', '10:10'], ['Porto', '11:15', '']] }

// Goes from the printed link to a daily line on sale in both directions, and leaves `person` signed in as `administrator`
// on the go-live page. `operator` and `line` override parts of coastCoaches and firstLine.
export async function setUpCoachLine(person, server, { operator, line } = {}) {
  await openSetupLink(person, server)
  await createAdministrator(person)
  await describeOperator(person, { ...coastCoaches, ...operator })
  await fillLine(person, { ...firstLine, ...line })
  await continueToReview(person)
  await activate(person)
}

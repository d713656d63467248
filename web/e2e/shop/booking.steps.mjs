// Steps on the booking page, for every story that buys a ticket.
import assert from 'node:assert/strict'
import { residentId } from '../people.mjs'
import { chooseTrain } from './search.steps.mjs'

// Opens the booking page by selecting a class of a train in the results. Returns the train's leg.
export async function openBooking(person, { from = 'VNP', to = 'AOH', date, service, classCode = 'second' }) {
  const { page } = person
  const results = `/journeys?from=${from}&to=${to}&date=${date}`
  const { journeys } = await person.api('GET', results)
  const journey = journeys.find(({ legs }) => legs[0].service === service)
  const offer = journey.classes.find((each) => each.class === classCode)
  // An application that is already loaded navigates as on Back or Forward, which is far cheaper than loading it again.
  if (await page.locator('main h1').count()) {
    await page.evaluate((path) => {
      history.pushState(null, '', path)
      dispatchEvent(new PopStateEvent('popstate'))
    }, results)
  } else {
    await page.goto(person.url + results, { waitUntil: 'commit' })
  }
  await chooseTrain(person, { train: service, className: person.language === 'zh' ? offer.name : offer.name_en })
  await page.waitForURL('**/book')
  await person.loaded()
  return journey.legs[0]
}

export async function enterPassenger({ field, t }, name, index = 0) {
  await field(t('passenger.name')).nth(index).fill(name)
  await field(t('passenger.number')).nth(index).fill(residentId())
}

// Adults first, then children and infants. Where ID is required they get passports, which state no age.
export async function enterPassengers({ field, t }, names) {
  for (const [index, name] of names.entries()) {
    await field(t('passenger.name')).nth(index).fill(name)
    if (!(await field(t('passenger.number')).count())) continue
    await field(t('passenger.document')).nth(index).selectOption('passport')
    await field(t('passenger.number')).nth(index).fill(`E${residentId().slice(-9)}`)
  }
}

// Waits for the order page and returns its order.
export async function placedOrder({ page, api }) {
  await page.waitForURL('**/orders/*')
  return api('GET', new URL(page.url()).pathname)
}

// The shop of an operator with one fare says nothing of fares, extras, passes or vouchers.
export async function assertNoProducts({ page, loaded, t }) {
  await loaded()
  const keys = ['fare.heading', 'fare.standard', 'extras.heading', 'pass.heading', 'voucher.add', 'refund.asCredit'].map((key) => `product.${key}`)
  for (const key of keys) assert.equal(await page.getByText(t(key), { exact: true }).count(), 0, key)
  assert.equal(await page.locator('a[href^="/passes"]').count(), 0)
}

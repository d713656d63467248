// A guest's purchase in any language: open({ application: 'shop', language: 'de' }) gives such a person.
import { visible } from '../browser.mjs'
import { enterPassengers } from './booking.steps.mjs'
import { chooseTrain, searchFor } from './search.steps.mjs'

// From the home page to the unpaid booking, whose order it returns. `see(name)` is awaited on each page.
export async function bookAsGuest(person, { from, to, date, service, name, email, see = person.loaded }) {
  const { page, button, field, t } = person
  await searchFor(person, { from, to, date })
  await see('results')
  await chooseTrain(person, { train: service })
  await enterPassengers(person, [name])
  await field(t('guest.email')).fill(email)
  await field(t('guest.email')).blur()
  await visible(page.getByText(t('booking.total'), { exact: true }))
  await see('booking')
  const [placed] = await Promise.all([page.waitForResponse((response) => response.url().endsWith('/api/v1/orders') && response.ok()), button(t('booking.hold')).click()])
  await visible(page.getByText(t('guest.willEmail', { email })))
  await see('unpaid')
  return placed.json()
}

// Presses the pay button, after choosing `method` if there is a choice. A provider's page is left to the caller.
export async function startPayment({ page, t }, method) {
  const pay = page.getByRole('button', { name: new RegExp(`^${t('order.pay', { amount: '.*\\d.*' })}$`) })
  await visible(pay)
  const choice = page.getByRole('radio', { name: t(`payment.methods.${method}`) })
  if (await choice.count()) await choice.check()
  await pay.click()
}

export const seeTicket = ({ page, t }, name) => visible(page.getByRole('img', { name: t('ticket.code', { name }) }))

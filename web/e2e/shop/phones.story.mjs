// The operator connects SMS. A guest and an account then do without an email address.
import assert from 'node:assert/strict'
import { SmsProviders } from '../../../test/sms/providers.mjs'
import { apiClient, demoPassword } from '../console/harness.mjs'
import { startGtfsServer } from './gtfs-server.mjs'
import { seeTicket, startPayment } from './guest.steps.mjs'
import { chooseTrain, searchFor } from './search.steps.mjs'
import { dateIn } from './trips.steps.mjs'

export const variants = ['en-phone', 'zh-desktop']

const [tester, newPhone, guestPhone, memberPhone, linkedPhone] = [1, 2, 3, 4, 5].map((n) => `+44740012340${n}`)
const password = 'a story of phones'

export async function startServer() {
  const server = await startGtfsServer({ 101: { HAR: '09:00', MOO: '09:20', CLI: '09:40' } })
  const sms = await new SmsProviders().start()
  return { ...server, sms, stop: () => server.stop().finally(() => sms.stop()) }
}

export default async function ({ open, step, t, server }) {
  const { sms } = server
  const owner = await open({ username: 'owner', application: 'console' })
  const guest = await open()
  const codeIn = ({ text }) => /\d{6}/.exec(text)[0]

  await step('the operator connects Twilio and sends a test message', async () => {
    await owner.api('PATCH', '/admin/catalog/settings', { values: { 'identity-documents': 'optional', 'guest-checkout': 'on' } })
    await owner.goto('/go-live')
    const section = owner.page.locator('[data-section=sms]')
    await section.getByRole('button').first().click()
    await section.getByText(t('c.goLive.advanced')).click()
    const { provider, ...values } = sms.settings('twilio')
    await owner.field(t('c.goLive.sections.sms.provider.label'), section).selectOption(provider)
    for (const [name, value] of Object.entries({ ...values, countries: 'GB' })) await owner.field(t(`c.goLive.sections.sms.${name}.label`), section).fill(value)
    await owner.field(t('c.goLive.sendSmsTo')).fill(tester)
    await owner.button(t('c.ui.save'), section).click()
    await section.getByText(t('c.goLive.saved')).waitFor()
    await sms.message(tester, 1)
    await owner.inspect('connected')
  })

  await step('a guest books with a number', async () => {
    const { page, field, button, inspect } = guest
    await searchFor(guest, { from: 'Harbour', to: 'Cliff End', date: await dateIn(guest.api, 3) })
    await chooseTrain(guest)
    await field(t('passenger.name')).fill('Alex Smith')
    await field(t('sms.contact')).fill('+49 151 23456789')
    await button(t('booking.hold')).click()
    await page.getByText(t('sms.phoneNotReachable')).waitFor()
    await inspect('booking')
    await field(t('sms.contact')).fill(guestPhone)
    await field(t('sms.contact')).blur()
    await page.getByText(t('booking.total'), { exact: true }).waitFor()
    await button(t('booking.hold')).click()
    await page.getByText(t('sms.willText', { phone: guestPhone })).waitFor()
    await startPayment(guest, 'sandbox')
    await page.getByText(t('sms.texted', { phone: guestPhone })).waitFor()
    await inspect('tickets')
  })

  await step('and opens the booking elsewhere with a code', async () => {
    const reference = /\((\w{8})\)|（(\w{8})）/.exec((await sms.message(guestPhone, 1)).text).slice(1).join('')
    const other = await open()
    await other.goto(`/find-booking?reference=${reference}`)
    await other.field(t('sms.contact')).fill(guestPhone)
    await other.button(t('sms.send')).click()
    await other.field(t('sms.code')).fill(codeIn(await sms.message(guestPhone, 2)))
    await other.inspect('find')
    await other.button(t('sms.open')).click()
    await seeTicket(other, 'Alex Smith')
  })

  await step('the guest corrects the number, which gets the confirmation', async () => {
    await guest.button(t('sms.correct')).click()
    await guest.field(t('sms.contact')).fill(newPhone)
    await guest.button(t('privacy.save')).click()
    await guest.page.getByText(t('sms.texted', { phone: newPhone })).waitFor()
    await sms.message(newPhone, 1)
  })

  await step('a new customer signs in with a code', async () => {
    const { page, field, button, goto, inspect } = await open()
    await goto('/sign-in?next=/account')
    await button(t('sms.usePhone')).click()
    await field(t('sms.phone')).fill(memberPhone)
    await button(t('sms.send')).click()
    await field(t('sms.code')).fill(codeIn(await sms.message(memberPhone, 1)))
    await inspect('sign-in')
    await page.locator('form').getByRole('button', { name: t('account.signIn'), exact: true }).click()
    await button(t('sms.change')).click()
    await field(t('sms.codeTo', { phone: memberPhone })).waitFor()
    await inspect('account')
  })

  async function register(username) {
    const anyone = apiClient(server.url)
    await anyone('POST', '/accounts', { username, password, email: `${username}@example.org` })
    return apiClient(server.url, (await anyone('POST', '/sessions', { username, password })).token)
  }

  await step('a customer with a password links the number in her profile, and replaces a saved passenger', async () => {
    const api = await register('tess')
    await api('PUT', '/me/phone', { phone: linkedPhone })
    await api('POST', '/me/travellers', { name: 'Tess Reed', document_type: 'passport', document_number: 'E1234567' })
    const { page, field, button, goto, inspect } = await open()
    const signIn = () => page.locator('form').getByRole('button', { name: t('account.signIn'), exact: true }).click()
    await goto('/sign-in?next=/privacy')
    await button(t('sms.usePhone')).click()
    await field(t('sms.phone')).fill(linkedPhone)
    await button(t('sms.send')).click()
    const code = codeIn(await sms.message(linkedPhone, 1))
    await field(t('sms.code')).fill(code)
    await signIn()
    await page.getByText(t('sms.notLinked')).waitFor()
    await inspect('not-linked')
    await button(t('sms.signInToLink')).click()
    await field(t('account.username')).fill('tess')
    await field(t('account.password')).fill(password)
    await inspect('password')
    await signIn()
    const onward = page.getByRole('link', { name: t('sms.linkThis') })
    await onward.waitFor()
    await inspect('profile')
    await onward.click()
    await button(t('sms.link')).click()
    const form = page.locator('form').filter({ hasText: t('sms.code') })
    await field(t('account.password'), form).fill(password)
    await field(t('sms.code')).fill(code)
    await inspect('link')
    await button(t('sms.link')).click()
    await button(t('sms.unlink')).waitFor()
    await button(t('traveller.add')).click()
    await field(t('passenger.name')).fill('Tom Reed')
    await button(t('passenger.addDocument')).click()
    await field(t('passenger.document')).selectOption('passport')
    await field(t('passenger.numberOptional')).fill('E1234567')
    await button(t('traveller.save'), page.locator('form')).click()
    await button(t('traveller.replace', { name: 'Tess Reed' })).waitFor()
    await inspect('linked')
    await button(t('traveller.replace', { name: 'Tess Reed' })).click()
    await button(t('traveller.removeOne', { name: 'Tom Reed' })).waitFor()
  })

  await step('a used link offers another email, whose address then signs in', async () => {
    await register('ivo')
    const { page, field, button, goto, inspect } = await open()
    await goto('/recover#used')
    await field(t('profile.newPassword')).fill(password)
    await button(t('recovery.set')).click()
    await button(t('recovery.sendAgain')).waitFor()
    await inspect('used-link')
    await button(t('recovery.sendAgain')).click()
    await field(t('recovery.account')).fill('ivo@example.org')
    await button(t('recovery.send')).click()
    const { text } = await server.inbox.email('ivo@example.org', 2)
    assert.match(text, /\bivo\b/)
    await field(t('recovery.code')).fill(/\b\d{8}\b/.exec(text)[0])
    await button(t('recovery.set')).click()
    await page.getByText(t('recovery.done')).waitFor()
    await goto('/confirm-email#used')
    await page.getByRole('link', { name: t('profile.signInToSendAgain') }).click()
    await field(t('account.username')).fill('ivo@example.org')
    await field(t('account.password')).fill(password)
    await page.locator('form').getByRole('button', { name: t('account.signIn'), exact: true }).click()
    await page.getByRole('banner').getByRole('button', { name: t('account.signedInAs', { name: 'ivo' }), exact: true }).waitFor()
    await goto('/confirm-email#used')
    await button(t('recovery.sendAgain')).waitFor()
    await inspect('used-verification')
    await button(t('recovery.sendAgain')).click()
    await page.getByText(t('profile.alreadyConfirmed', { email: 'ivo@example.org' })).waitFor()
  })

  await step("the link of Aliyun's template opens an account's booking", async () => {
    const { api } = owner
    const { journeys } = await api('GET', `/journeys?from=HAR&to=CLI&date=${await dateIn(api, 3)}`)
    const [{ legs: [{ departure_id }], classes }] = journeys
    const order = await api('POST', '/orders', { legs: [{ departure_id, from: 'HAR', to: 'CLI', class: classes[0].class }], passengers: [{ name: 'Uma Reed' }] })
    const { page, field, button, goto } = await open()
    const link = `/find-booking?reference=${order.reference}`
    await goto(link)
    await page.getByRole('link', { name: t('guest.signInForTrips') }).click()
    await field(t('account.username')).fill('owner')
    await field(t('account.password')).fill(demoPassword)
    await button(t('account.signIn'), page.locator('form')).click()
    await page.waitForURL(`**/orders/${order.order_id}`)
  })
}

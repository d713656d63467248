// A buyer learns that no message will come while there is no mail server, and is asked to verify once there is one.
import assert from 'node:assert/strict'
import { Inbox } from '../../../test/drill/guest-mail.mjs'
import { visible } from '../browser.mjs'
import { apiClient, demoPassword } from '../console/harness.mjs'
import { findLeg, hold, pay } from './trips.steps.mjs'

export default async function ({ server, t, step, open }) {
  const email = 'tess@example.org'
  await apiClient(server.url)('POST', '/accounts', { username: 'tess', password: demoPassword, email })
  const { page, api, goto, inspect, button } = await open({ username: 'tess' })
  const order = await hold(api, [(await findLeg(api, { train: 'G101', days: 3 })).leg])
  async function shows(path, text, name) {
    await goto(path)
    await visible(page.getByText(text))
    await inspect(name)
  }

  await step('without a mail server, the pages say that nothing is sent', async () => {
    await shows(`/orders/${order.order_id}`, t('reach.shop', { trips: t('order.list') }), 'checkout')
    await shows('/watch', t('reach.watch'), 'watch')
    await shows('/account', t('reach.noMail'), 'account')
    assert.equal(await button(t('profile.confirm')).count(), 0)
  })

  await step('with one, they ask to verify the address', async () => {
    const inbox = await new Inbox().start()
    const flags = [...server.program.arguments(), ...inbox.flags()]
    await server.program.stop()
    server.program.arguments = () => flags
    await server.program.start()
    await shows(`/orders/${order.order_id}`, t('reach.unverified', { email }), 'checkout-unverified')
    await pay(api, order)
    await shows('/orders', t('reach.unverified', { email }), 'trips')
    await page.getByRole('link', { name: t('profile.confirmEmail') }).click()
    await button(t('profile.confirm')).click()
    await visible(page.getByText(t('profile.letterSent')))
  })
}

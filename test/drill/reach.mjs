// Who gets which message, for people who verify nothing, on a server that gets SMS and email later.
import { until } from '../cluster/wait.mjs'
import { HttpMock } from '../compat/lib/http-mock.mjs'
import { day, traveller } from './client.mjs'
import { trains } from './email-shop.mjs'
import { Inbox } from './guest-mail.mjs'
import { outcomeOf, PhoneShop } from './phone-shop.mjs'
import { newFolder, removeFolder, run } from './server.mjs'

export const title = 'reach: unverified addresses get their messages, and staff see who gets none'

const reachedBy = async (shop, token) => (({ reached_by, watch_reached_by }) => [reached_by, watch_reached_by])(await shop.must('GET', 'me', undefined, token))
const unreachable = async (shop, ...legs) =>
  (await shop.must('POST', 'admin/unreachable-bookings', { departure_ids: legs.map(({ departure_id }) => departure_id) })).bookings.map(({ reference, phone, reason }) => [reference, phone, reason])
const healthCheck = async (shop, wanted) => (await shop.get('admin/dashboard')).health.checks.find(({ name }) => name === wanted)
const alertsText = async (shop) => (await healthCheck(shop, 'alerts'))?.text_en
const calls = async (shop, ...orders) =>
  (await shop.get('admin/passenger-calls')).departures.flatMap((each) => each.calls).filter((call) => orders.some(({ reference }) => reference === call.reference))
const callsFor = async (...args) => (await calls(...args)).map(({ reference, news, phone, reason }) => [reference, news, phone, reason])

async function sellAtCounter(shop, legs, contact) {
  const held = await shop.must('POST', 'admin/counter/orders', { legs, passengers: [traveller(shop.sold++)], ...contact })
  await shop.must('POST', `admin/orders/${held.order_id}/payments`, { method: 'counter' })
  return held
}

async function withoutProviders(shop, { tess }) {
  shop.same('without a mail server, an account is reached only in the shop', await reachedBy(shop, tess), ['shop', 'shop'])
  shop.same('and no code is said to be on its way', outcomeOf(await shop.as(tess, 'POST', 'me/email', {})), 'email_unavailable')
  shop.same('nor a link to reset a password', outcomeOf(await shop.as(null, 'POST', 'password-recoveries', { account: 'tess' })), 'email_unavailable')
  await shop.becomes('the dashboard says that no alert arrives', () => alertsText(shop), 'No administrator can be reached')

  const [own, given] = [shop.newNumber(), shop.newNumber()]
  await shop.must('PUT', 'me/phone', { phone: own }, tess)
  const legs = (await Promise.all([2, 3, 4].map((days) => shop.route(days, 'K1')))).flat()
  const sold = [await shop.buyFor(tess, [legs[0]]), await sellAtCounter(shop, [legs[1]], { phone: given }), await sellAtCounter(shop, [legs[2]], {})]
  await shop.holdFor(tess, [legs[1]]).then(({ order_id }) => shop.must('POST', `orders/${order_id}/cancel`, {}, tess))
  const expected = [[sold[0].reference, own, 'no_mail_server'], [sold[1].reference, given, 'no_sms'], [sold[2].reference, undefined, 'no_email']]
  shop.same('staff see who gets no message, with phone numbers', await unreachable(shop, ...legs), expected)
  shop.same('a customer does not', (await shop.as(tess, 'POST', 'admin/unreachable-bookings', { departure_ids: [legs[0].departure_id] })).status, 403)

  const lists = (what, { out, err }, [reference, phone]) => shop.check(`${what} lists them`, new RegExp(`${reference}.*\\${phone}`).test(out), out + err)
  const operate = (what, { departure_id }, ...options) => run('departure', what, departure_id, ...options, '--data', shop.server.data)
  lists('`departure delay`', operate('delay', legs[0], '--minutes', '20'), expected[0])
  lists('`departure cancel`', operate('cancel', legs[0]), expected[0])
  await until('the refund', async () => (await shop.must('GET', `orders/${sold[0].order_id}`, undefined, tess)).status === 'REFUNDED')
  shop.same('they are still listed after the cancellation', await unreachable(shop, legs[0]), [expected[0]])

  const publish = (runs, ...options) => run('import', 'native', shop.feedOf(runs), '--data', shop.server.data, ...options)
  lists('an import that retimes', publish({ ...trains, K1: ['HAR', '07:10', 'MIL', '09:15'] }), expected[1])
  await shop.becomes('whoever left a number stays on the list of calls, with the latest news', () => callsFor(shop, ...sold), [
    [sold[0].reference, 'train_cancelled', own, 'no_mail_server'], [sold[1].reference, 'schedule_changed', given, 'no_sms'],
  ])
  shop.same('the dashboard counts them, and they are an alert', [(await shop.get('admin/dashboard')).passenger_calls.count, (await healthCheck(shop, 'passenger_calls')).level], [2, 'warning'])
  const [first, outdated] = await calls(shop, ...sold)
  lists('an import that withdraws their train', publish(Object.fromEntries(Object.entries(trains).filter(([key]) => key !== 'K1')), '--on-conflict', 'refund'), expected[1])
  await until('the later news', async () => (await calls(shop, sold[1]))[0].call_id !== outdated.call_id)
  for (const { call_id } of [first, outdated]) await shop.must('DELETE', `admin/passenger-calls/${call_id}`)
  shop.same('a call ends when staff have made it, unless there is later news', await callsFor(shop, ...sold), [[sold[1].reference, 'train_cancelled', given, 'no_sms']])
  const logs = shop.server.output + JSON.stringify(await shop.get('admin/logbook'))
  shop.check('no number reaches the log or the audit log', ![own, given].some((each) => logs.includes(each.slice(3))))
}

async function withRefusedText(shop) {
  await shop.connect('twilio')
  const [landline, mobile] = [shop.newNumber(), shop.newNumber()]
  shop.sms.faults.set(landline, () => [400, { code: 21614, message: 'Not a mobile number' }])
  const legs = await shop.route(13, 'K3')
  const sold = [await sellAtCounter(shop, legs, { phone: landline }), await sellAtCounter(shop, legs, { phone: mobile })]
  await shop.announce(legs[0], 'delay', { minutes: 40 })
  await shop.sms.message(mobile, 2)
  await shop.becomes('a text that is refused leads to a call', () => callsFor(shop, ...sold), [[sold[0].reference, 'train_delayed', landline, 'undelivered']])
  shop.sms.faults.set(mobile, () => [503, {}])
  await shop.announce(legs[0], 'delay', { minutes: 90 })
  await until('an attempt', async () => (await shop.listed('waiting', sold[1]))?.attempts > 0)
  shop.same('one that waits does not at once', await callsFor(shop, sold[1]), [])
  await shop.passMinutes(16)
  shop.same('but after a quarter of an hour', await callsFor(shop, sold[1]), [[sold[1].reference, 'train_delayed', mobile, 'undelivered']])
  shop.sms.faults.clear()
  await shop.connect('twilio')
  await shop.becomes('and its delivery ends the call', () => callsFor(shop, sold[1]), [])
}

async function withSms(shop, { tess }) {
  await shop.connect('twilio')
  const [{ phone: typed }, [leg]] = [await shop.must('GET', 'me/phone', undefined, tess), await shop.route(3, 'K3')]
  const unpaid = await shop.holdFor(tess, [leg])
  await shop.announce(leg, 'delay', { minutes: 30 })
  await until('the notice of the delay', async () => (await shop.must('GET', 'notices', undefined, tess)).notices.some(({ order_id }) => order_id === unpaid.order_id))
  await shop.must('POST', `orders/${unpaid.order_id}/cancel`, {}, tess)
  const bought = await shop.buyFor(tess, await shop.route(4, 'K3'))
  shop.check('a number that was only typed into a profile is texted, after payment', (await shop.sms.message(typed, 1)).text.includes(bought.reference))

  const both = shop.newNumber()
  const sold = await sellAtCounter(shop, await shop.route(5, 'K3'), { email: 'both@example.org', phone: both })
  const token = /#token=(\S+)$/.exec((await shop.sms.message(both, 1)).text)[1]
  shop.same('a buyer with both is texted while there is no mail server, and the link opens the booking', (await shop.must('POST', 'guest-orders', { token }, null)).orders[0].order_id, sold.order_id)

  const phone = shop.newNumber()
  const owner = (await shop.signIn(phone, await shop.code(phone))).body.token
  const watch = (days) => shop.must('POST', 'watch-jobs', { dates: [day(days)], ways: [{ from: 'HAR', to: 'MIL' }], services: ['K3'], classes: ['second'], passengers: [traveller(shop.sold++)], only_tell: true }, owner)
  await watch(5)
  const { text } = await shop.sms.message(phone, 2)
  shop.check("a phone-only account's notify-only job is texted", /Seats available.*K3.*\/journeys\?/.test(text), text)
  await shop.connect('aliyun')
  shop.same('Aliyun needs a template for that, and the account is told so', await reachedBy(shop, owner), ['text', 'shop'])
  await shop.connect('aliyun', { watch_template: 'SMS_W' })
  await watch(6)
  const { variables } = await shop.sms.message(phone, 3)
  shop.check('with it, the news is texted', variables.news === 'Seats available' && variables.journey.includes('K3'), JSON.stringify(variables))
}

async function withEmail(shop, { tess, inbox, hook }) {
  await shop.server.stop()
  shop.server.settings = ['--open-orders-per-account', '1000', ...inbox.flags(), '--callback-network', '127.0.0.1/32', '--callback-port', new URL(hook.origin).port]
  await shop.start()
  await shop.must('PATCH', 'me', { language: 'en' }, tess)
  const emailWith = async (text) => {
    const find = () => inbox.emailsTo('tess@example.org').find((each) => text.test(`${each.subject}\n${each.text}`))
    await until(`an email with ${text}`, find)
    return find()
  }
  shop.same('an unverified address is reached', await reachedBy(shop, tess), ['email', 'email'])
  await shop.becomes('so is the administrator', () => alertsText(shop), 'Addresses and channels: 1')

  const legs = await shop.route(7, 'K3')
  const order = await shop.buyFor(tess, legs)
  shop.check('it gets the tickets', `${order.reference}.pdf` in (await emailWith(new RegExp(order.reference))).files)
  shop.same('and is not listed for staff', await unreachable(shop, ...legs), [])
  await shop.announce(legs[0], 'cancel')
  await emailWith(new RegExp(`cancelled.*${order.reference}`))

  async function creditEmail(days) {
    const { order_id, reference } = await shop.buyFor(tess, await shop.route(days, 'K3'))
    await shop.must('POST', `orders/${order_id}/refunds`, { as_credit: true }, tess)
    const { code } = await shop.must('GET', `orders/${order_id}/voucher`, undefined, tess)
    return { code, ...(await emailWith(new RegExp(`${reference}[^]*credit on a voucher`))) }
  }
  const guarded = await creditEmail(8)
  shop.check("but no voucher's code", !guarded.text.includes(guarded.code) && !guarded.html.includes(guarded.code) && guarded.text.includes('paid out.\n\nIts code is on your booking page.'), guarded.text)

  await shop.must('POST', 'watch-jobs', { dates: [day(9)], ways: [{ from: 'HAR', to: 'MIL' }], services: ['K3'], classes: ['second'], passengers: [traveller(shop.sold++)] }, tess)
  const held = /\/orders\/(\w+)/.exec((await emailWith(/^[^\n]*pay/i)).text)[1]
  await shop.must('POST', `orders/${held}/cancel`, {}, tess)

  await shop.must('POST', 'me/email', {}, tess)
  await shop.must('POST', 'email-confirmations', { token: /#(\S+)/.exec((await emailWith(/^Verify/)).text)[1] }, null)
  const verified = await creditEmail(10)
  shop.check('a verified address gets the code', verified.text.includes(verified.code), verified.text)

  await shop.must('POST', 'me/notification-channels', { name: 'hook', kind: 'webhook', language: 'en', settings: { url: hook.origin, secret: 'a secret of 16 bytes' } }, tess)
  const [only] = await shop.route(11, 'K9')
  const taken = await shop.buyFor(shop.token, [only])
  const waiting = await shop.must('POST', 'waitlist', { wishes: [only], passengers: [traveller(shop.sold++)] }, tess)
  await shop.must('POST', `orders/${waiting.order_id}/payments`, { method: 'sandbox' }, tess)
  await shop.must('POST', `orders/${taken.order_id}/refunds`, {})
  await until('a push message', () => hook.requests.length > 0)
  const { title, text } = JSON.parse(hook.requests[0].text).data
  shop.check('waitlist success is pushed', title === 'Your waitlist booking is confirmed' && text.includes('K9') && text.includes(waiting.reference), `${title}\n${text}`)
}

async function withBounces(shop, { inbox }) {
  inbox.replyTo = (to) => (to.endsWith('@exmaple.org') ? 550 : 250)
  const [legs, phone] = [await shop.route(12, 'K3'), shop.newNumber()]
  const { token } = await shop.must('POST', 'guest-sessions', { email: 'kim@exmaple.org' }, null)
  const sold = [await shop.buyFor(token, legs), await sellAtCounter(shop, legs, { email: 'lee@exmaple.org', phone })]
  for (const each of sold) await until('a bounce', () => shop.listed('failed', each))
  await shop.becomes('a buyer whose email bounces is listed', () => unreachable(shop, ...legs), [[sold[0].reference, undefined, 'bounced']])
  shop.check('and sees that on the booking', (await shop.must('GET', `bookings/${sold[0].order_id}`, undefined, token)).guest_email_bounced === true)
  await shop.announce(legs[0], 'delay', { minutes: 30 })
  shop.same('one with a number is texted instead', (await shop.sms.message(phone, 1)).variables.reference, sold[1].reference)
  await shop.becomes('the other one is to be called', () => callsFor(shop, ...sold), [[sold[0].reference, 'train_delayed', undefined, 'bounced']])
  inbox.replyTo = () => 250
  await shop.must('POST', `admin/orders/${sold[0].order_id}/confirmations`)
  await shop.becomes('an email that is accepted ends that', () => unreachable(shop, ...legs), [])
}

export async function drill(check) {
  const folder = newFolder('reach')
  const [shop, inbox, hook] = [await PhoneShop.open(check, folder), await new Inbox().start(), await new HttpMock(() => ({ status: 204 })).start()]
  try {
    const scene = { tess: await shop.client.signIn('tess'), inbox, hook }
    for (const step of [withoutProviders, withSms, withEmail, withBounces, withRefusedText]) await step(shop, scene)
  } finally {
    await shop.close()
    removeFolder(folder)
  }
}

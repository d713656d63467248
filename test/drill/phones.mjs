// Text messages, and the accounts and guests that have a phone number in place of an email address.
import { until } from '../cluster/wait.mjs'
import { internationalTemplates, smsSecrets } from '../sms/providers.mjs'
import { trains } from './email-shop.mjs'
import { outcomeOf, PhoneShop, site } from './phone-shop.mjs'
import { newFolder, removeFolder } from './server.mjs'

export const title = 'phones: text messages, sign-in by code, and their limits'

const other = (code) => String((Number(code) + 1) % 1e6).padStart(6, '0')
const tokenIn = ({ text }) => /#token=(\S+)$/.exec(text)[1]
const opens = async (shop, token) => (await shop.as(null, 'POST', 'guest-orders', { token })).body.orders?.[0].order_id

async function setUp(shop) {
  const offered = async () => (({ sends_sms, guest_checkout }) => [sends_sms, guest_checkout])(await shop.get('settings'))
  const phone = shop.newNumber()
  shop.same('without a provider, phones are not offered', [await offered(), outcomeOf(await shop.askCode(phone)), outcomeOf(await shop.as(null, 'POST', 'guest-sessions', { phone }))], [[false, false], 'sms_unavailable', 'sms_unavailable'])

  const test = (provider, more) => shop.call('POST', 'admin/connections/sms/test', { values: { ...shop.sms.settings(provider), ...more }, send_to: phone })
  shop.same('a missing template is named', (await test('aliyun', { journey_template: '' })).body.field, 'journey_template')
  shop.check('a wrong key fails the test, with the cause', (await test('aliyun', { access_key_secret: 'wrong' })).text.includes('SignatureDoesNotMatch'))
  shop.check('so does a refusal inside HTTP 200', (await test('aliyun', { sign_name: 'Other' })).text.includes('isv.SMS_SIGNATURE_ILLEGAL'))

  const swapped = await test('aliyun', { journey_template: 'SMS_42' })
  shop.check('each template is tried, and the wrong one named', swapped.text.includes('SMS_42: isv.TEMPLATE_MISSING_PARAMETERS'), swapped.text)
  shop.same('another country needs templates of its own', (await test('aliyun', { countries: 'CN, HK' })).body.field, 'international_code_template')

  const passed = await test('aliyun')
  const { fields } = shop.sms.requests.at(-1)
  shop.same("Aliyun's SDK signs the request as we do", [passed.status, fields.Signature, fields.PhoneNumbers], [204, shop.sms.aliyunSignature(fields), phone.slice(3)])
  const comparable = ({ method, url, headers, fields }) => [method, url, headers.authorization, headers['content-type'], fields]
  for (const [name, from] of [['from', '+15005550006'], ['messagingServiceSid', `MG${'b2'.repeat(16)}`]]) {
    await test('twilio', { from })
    const ours = shop.sms.requests.at(-1)
    const theirs = await shop.sms.twilioRequest({ to: phone, [name]: from, body: ours.fields.Body })
    shop.same(`Twilio's SDK makes the same request with ${name}`, comparable(ours), comparable(theirs))
  }

  const before = shop.sms.requests.length
  const saved = JSON.stringify(await shop.connect('twilio'))
  shop.same('saving sends nothing, shows no secret, and offers phones to guests too', [shop.sms.requests.length, smsSecrets.some((each) => saved.includes(each)), await offered()], [before, false, [true, true]])
}

async function guests(shop) {
  const [mistyped, phone] = [shop.newNumber(), shop.newNumber()]
  const legs = await shop.route(3, 'K1')
  const token = await shop.phoneGuest(mistyped.slice(3), 'de')
  const order = await shop.buyFor(token, legs)
  const astray = await shop.sms.message(mistyped, 1)
  shop.check("a confirmation is in the guest's language, with the journey and a link", ['Hill Railway', 'Ihre Tickets', 'K1', order.reference, `${site}/booking#token=`].every((each) => astray.text.includes(each)), astray.text)
  shop.same('which opens the booking', await opens(shop, tokenIn(astray)), order.order_id)

  await shop.must('PUT', 'guest-email', { phone }, token)
  const link = tokenIn(await shop.sms.message(phone, 1))
  shop.same('a corrected number gets the confirmation, and the old link stops', [await opens(shop, link), await opens(shop, tokenIn(astray)), (await shop.must('GET', `bookings/${order.order_id}`, undefined, token)).guest_phone], [order.order_id, undefined, phone])
  shop.same('a correction counts like a code', outcomeOf(await shop.as(token, 'PUT', 'guest-email', { phone })), 'too_many_codes')
  shop.same('a guest cannot name a number abroad, or an email address without a mail server', [outcomeOf(await shop.as(null, 'POST', 'guest-sessions', { phone: '+447400123456' })), outcomeOf(await shop.as(null, 'POST', 'guest-sessions', { email: 'kim@example.org' }))], ['phone_not_reachable', 'guest_checkout_off'])
  const found = await shop.must('POST', 'admin/customer-searches', { q: phone.slice(3) })
  shop.same('staff find the guest by number', found.customers.map((each) => each.phone), [phone])

  const stranger = shop.newNumber()
  await shop.holdFor(await shop.phoneGuest(stranger), legs)
  await shop.announce(legs[0], 'messages', { text: 'Bitte nutzen Sie den Nordeingang.' })
  const message = await shop.sms.message(phone, 2)
  shop.check("staff's message to the departure arrives whole", message.text.includes('Bitte nutzen Sie den Nordeingang.') && (await opens(shop, tokenIn(message))) === order.order_id, message.text)
  await shop.must('POST', `admin/orders/${order.order_id}/confirmations`)
  shop.check('staff resend the confirmation', (await shop.sms.message(phone, 3)).text.includes('Ihre Tickets'))
  await shop.announce(legs[0], 'cancel')
  const cancelled = await shop.sms.message(phone, 4)
  shop.check('a cancellation arrives', /fällt aus/.test(cancelled.text), cancelled.text)
  shop.same('a number with only an unpaid hold, and the mistyped one, get nothing of it', [shop.sms.to(stranger).length, shop.sms.to(mistyped).length], [0, 1])
}

async function aliyunGuests(shop) {
  await shop.connect('aliyun')
  const phone = shop.newNumber()
  const legs = await shop.route(4, 'K1')
  const order = await shop.buyFor(await shop.phoneGuest(phone, 'zh'), legs)
  const { template, variables } = await shop.sms.message(phone, 1)
  shop.check('Aliyun gets a template and its variables', template === 'SMS_3' && variables.reference === order.reference && variables.link === order.reference && /K1.*海港.*磨坊/.test(variables.journey), JSON.stringify(variables))
  const reach = async (text) => (await shop.announce(legs[0], 'message-previews', { text })).unreachable.length
  shop.same("staff see who cannot get a message that is too long for a variable", [await reach('请走北门'), await reach('长'.repeat(36))], [0, 1])

  const code = await shop.code(phone)
  const find = (reference, sms_code) => shop.as(null, 'POST', 'guest-phone-links', { reference, phone, sms_code })
  shop.same('"Find my booking" needs the code and the reference', [outcomeOf(await find(order.reference, other(code))), outcomeOf(await find('K7QM2XPD', code))], ['sms_code_invalid', 'unknown_order'])
  shop.same('and opens the booking once', [await opens(shop, (await find(order.reference, code)).body.token), outcomeOf(await find(order.reference, code))], [order.order_id, 'sms_code_invalid'])
}

async function news(shop) {
  await shop.connect('twilio')
  const readers = Object.fromEntries(['zh', 'en', 'de', 'fr', 'es'].map((language) => [language, shop.newNumber()]))
  const legs = await shop.route(8, 'K3')
  await shop.announce(legs[0], 'platform', { station: 'HAR', platform: '1' })
  for (const [language, phone] of Object.entries(readers)) await shop.buyFor(await shop.phoneGuest(phone, language), legs)
  let count = 1
  const all = () => Promise.all(Object.values(readers).map((phone) => shop.sms.message(phone, count)))
  async function after(step, what, ...figures) {
    await all()
    ++count
    await step()
    const texts = (await all()).map(({ text, variables }) => text?.replace(/ https:.*/, '') ?? `${variables.news} | ${variables.journey}`)
    shop.check(what, texts.every((text) => figures.every((each) => text.includes(each))), texts.join('\n'))
    return texts
  }
  const delay = (minutes) => () => shop.announce(legs[0], 'delay', { minutes })
  await after(delay(50), 'a delay says how late, and when', '50', '11:50', '11:00')
  await after(() => shop.announce(legs[0], 'platform', { station: 'HAR', platform: '7b' }), 'a new platform is named', '7b')
  await after(delay(0), 'a train that is on time again', '11:00')
  await after(() => shop.publish({ ...trains, K3: ['HAR', '11:40', 'MIL', '13:55'] }), 'a new schedule gives the new times', '11:40', '13:55')
  const latin = Object.values(readers).slice(1).flatMap(shop.sms.to).map(({ text }) => text).join('')
  shop.same('only Chinese is sent as Unicode', latin.match(/[^ -~£¥èéùìòÇØøÅåÆæßÉ¤¡ÄÖÑÜ§¿äöñüà€]/g), null)

  const [changer, journey] = [shop.newNumber(), await shop.route(12, 'K1', 'K11')]
  await shop.buyFor(await shop.phoneGuest(changer), journey)
  await shop.sms.message(changer, 1)
  await shop.announce(journey[0], 'delay', { minutes: 70 })
  const missed = (await shop.sms.message(changer, 2)).text
  shop.check('a missed connection comes with the delay that causes it', /miss your connection.*K1: About 1 h 10 min late, leaves 08:10.*K11/.test(missed), missed)

  await shop.connect('aliyun')
  const [chinese] = await after(delay(135), "Aliyun's variables keep the departure's time", '11:40 K3')
  shop.check('and a Chinese one is whole', /晚点约2小时15分钟，预计13:55发车 \| \d+月\d+日11:40 K3 海港 – 磨坊$/.test(chinese), chinese)
}

async function refusedTexts(shop) {
  async function buyer(days) {
    const [phone, legs] = [shop.newNumber(), await shop.route(days, 'K1')]
    await shop.buyFor(await shop.phoneGuest(phone, 'zh'), legs)
    await shop.sms.message(phone, 1)
    return { phone, announce: (...what) => shop.announce(legs[0], ...what) }
  }
  const illegal = await buyer(9)
  await illegal.announce('messages', { text: '请联系司机13900139000' })
  await illegal.announce('cancel')
  shop.check('content that Aliyun refuses holds up no cancellation', (await shop.sms.message(illegal.phone, 2)).variables.news.includes('停运'))

  const unknown = await buyer(10)
  shop.sms.faults.set(unknown.phone, ({ fields }) => (fields.TemplateParam.includes('北门') ? [200, { Code: 'isv.NOT_IN_ANY_LIST' }] : undefined))
  await unknown.announce('messages', { text: '请走北门' })
  const refusals = (n) => until(`refusal ${n}`, async () => (await shop.must('GET', 'admin/letters?status=waiting')).letters.some((each) => each.attempts >= n && each.said.includes('NOT_IN_ANY_LIST')))
  await refusals(1)
  await unknown.announce('delay', { minutes: 20 })
  await refusals(2)
  await unknown.announce('cancel')
  shop.check('nor does a refusal that no list has', (await shop.sms.message(unknown.phone, 3)).variables.news.includes('停运'))

  const hongKong = '+85251234567'
  await shop.connect('aliyun', { countries: 'CN, HK', ...internationalTemplates })
  await shop.buyFor(await shop.phoneGuest(hongKong, 'zh'), await shop.route(11, 'K1'))
  shop.same('a number in Hong Kong gets the international template', (await shop.sms.message(hongKong, 1)).template, 'SMS_13')

  await shop.connect('twilio')
  const landline = shop.newNumber()
  shop.sms.faults.set(landline, () => [400, { code: 21635, message: 'cannot be a landline', status: 400 }])
  const order = await shop.buyFor(await shop.phoneGuest(landline), await shop.route(11, 'K1'))
  await until('a landline is given up', () => shop.listed('failed', order))
  await shop.connect('aliyun')
}

async function providerFailures(shop) {
  const legs = await shop.route(5, 'K1')
  async function buyWith(reply) {
    const phone = shop.newNumber()
    shop.sms.faults.set(phone, () => reply(phone))
    const token = await shop.phoneGuest(phone)
    return { phone, token, ...(await shop.buyFor(token, legs)) }
  }
  const down = await buyWith(() => [503, { Code: 'ServiceUnavailable' }])
  const unpaid = await buyWith(() => [200, { Code: 'isv.AMOUNT_NOT_ENOUGH', Message: 'no balance' }])
  const unclear = await buyWith(() => [200, '<html>'])
  const invalid = await buyWith((phone) => [200, { Code: 'isv.MOBILE_NUMBER_ILLEGAL', Message: `${phone.slice(3)} is invalid` }])
  for (const each of [down, unpaid, unclear]) await until('a first attempt', async () => (await shop.listed('waiting', each))?.attempts > 0)
  await until('a refusal', () => shop.listed('failed', invalid))
  const failed = await shop.listed('failed', invalid)
  shop.check('a refused number is listed with the cause, masked', failed.said.includes('MOBILE_NUMBER_ILLEGAL') && !JSON.stringify(failed).includes(invalid.phone.slice(3)), JSON.stringify(failed))
  const statuses = await Promise.all([down, unpaid, unclear, invalid].map(async ({ order_id, token }) => (await shop.must('GET', `orders/${order_id}`, undefined, token)).status))
  shop.same("a provider's failure loses no booking", statuses, Array(4).fill('TICKETED'))
  shop.check('staff are told what is wrong with the account', JSON.stringify(await shop.get('admin/service-failures')).includes('AMOUNT_NOT_ENOUGH'))

  for (const { phone } of [down, unpaid]) shop.sms.faults.delete(phone)
  await shop.passMinutes(2)
  for (const { phone, reference } of [down, unpaid]) shop.same('the confirmation follows when the provider is back, also after a restart', (await shop.sms.message(phone, 1)).variables.reference, reference)
  await until('the second unclear answer', () => shop.listed('failed', unclear))
  shop.same('a message that may have been sent is repeated only once', shop.sms.requests.filter(({ to }) => to === unclear.phone).length, 2)
}

async function accounts(shop) {
  const [phone, guessed, slow, next] = [1, 2, 3, 4].map(() => shop.newNumber())
  await shop.must('PUT', 'me/phone', { phone })
  const [code, guessedCode, slowCode] = [await shop.code(phone), await shop.code(guessed), await shop.code(slow)]
  shop.same("a wrong code is refused, and another number's", [outcomeOf(await shop.signIn(phone, other(code))), outcomeOf(await shop.signIn(next, code))], Array(2).fill('sms_code_invalid'))
  const attempts = await Promise.all([1, 2, 3].map(() => shop.signIn(phone, code)))
  shop.same('a code signs in once', attempts.map(outcomeOf).sort(), [201, 'sms_code_invalid', 'sms_code_invalid'])
  const { token, username } = attempts.find(({ status }) => status === 201).body
  shop.check('to a new account, not to the member of staff whose profile names the number', username !== 'operator' && (await shop.must('GET', 'me', undefined, token)).sign_in_phone === phone)
  for (let i = 0; i < 5; ++i) await shop.signIn(guessed, other(guessedCode))
  shop.same('five wrong tries end a code', outcomeOf(await shop.signIn(guessed, guessedCode)), 'sms_code_invalid')
  shop.same('a number gets one code a minute, from any network', outcomeOf(await shop.askCode(phone, '127.0.2.1')), 'too_many_codes')
  shop.same('the only way into an account cannot be removed', outcomeOf(await shop.as(token, 'DELETE', 'me/phone')), 'phone_signs_in')
  const order = await shop.buyFor(token, await shop.route(6, 'K1'))
  shop.same('the account gets its confirmation', (await shop.sms.message(phone, 2)).variables.reference, order.reference)
  shop.same('its export has the number', (await shop.must('GET', 'me/data', undefined, token)).account.phone, phone)
  await shop.must('POST', `orders/${order.order_id}/refunds`, {}, token)
  await shop.sms.message(phone, 3)

  await shop.passMinutes(11)
  shop.same('an old code is refused', outcomeOf(await shop.signIn(slow, slowCode)), 'sms_code_invalid')
  const first = await shop.code(slow)
  const again = (await shop.signIn(phone, await shop.code(phone))).body
  shop.same('the next sign-in finds the same account', again.username, username)

  await shop.passMinutes(2)
  const newest = await shop.code(slow)
  shop.same('a second code leaves the first valid, and using one ends both', [outcomeOf(await shop.signIn(slow, first)), outcomeOf(await shop.signIn(slow, newest))], [201, 'sms_code_invalid'])
  const [password, sms_code] = [await shop.code(phone), await shop.code(next)]
  const change = (shown) => shop.as(again.token, 'PUT', 'me/sign-in-phone', { phone: next, sms_code, password: shown })
  shop.same('a new number needs a code to both', [outcomeOf(await change(other(password))), outcomeOf(await change(password))], ['wrong_credentials', 204])
  await shop.code(guessed)

  await shop.passMinutes(2)
  const erase = (shown) => shop.as(again.token, 'POST', 'me/erasure', { username, password: shown })
  const last = await shop.code(next)
  shop.same('a code stands in for the password when the account is erased', [outcomeOf(await erase(other(last))), outcomeOf(await erase(last))], ['wrong_credentials', 204])
  shop.same('which leaves nothing to find', (await shop.must('POST', 'admin/customer-searches', { q: next })).customers, [])
  await shop.code(slow)
  await shop.passMinutes(2)
  await shop.code(slow)
  await shop.passMinutes(2)
  shop.same('a number gets five codes an hour', outcomeOf(await shop.askCode(slow)), 'too_many_codes')
}

async function linking(shop) {
  const [phone, claimed, unknown] = [1, 2, 3].map(() => shop.newNumber())
  const password = 'drill-password-1'
  async function register(username, typed) {
    await shop.must('POST', 'accounts', { username, password, email: `${username}@example.org` }, null)
    const { token } = await shop.must('POST', 'sessions', { username, password }, null)
    await shop.must('PUT', 'me/phone', { phone: typed }, token)
    return token
  }
  const token = await register('tess', phone)
  const sms_code = await shop.code(phone)
  shop.same('a number that is only in a profile opens nothing, and makes no second account', outcomeOf(await shop.signIn(phone, sms_code)), 'phone_not_linked')
  const link = (shown) => shop.as(token, 'PUT', 'me/sign-in-phone', { phone, sms_code, password: shown })
  shop.same('the code and the password link it', [outcomeOf(await link('wrong-password')), outcomeOf(await link(password))], ['wrong_credentials', 204])
  const save = async (typed) => outcomeOf(await shop.as(token, 'PUT', 'me/phone', { phone: typed }))
  shop.same('saving the profile does not undo that', [await save(phone), await save(claimed)], [200, 'phone_signs_in'])

  await register('stranger', claimed)
  const proof = { phone: claimed, sms_code: await shop.code(claimed) }
  const created = await shop.must('POST', 'phone-sign-ins', { ...proof, new_account: true }, null)
  shop.check("a stranger's profile keeps nobody from a new account", /^user\d+$/.test(created.username))
  const unused = { phone: unknown, sms_code: await shop.code(unknown) }
  shop.same('a caller can ask for an existing account only', outcomeOf(await shop.as(null, 'POST', 'phone-sign-ins', { ...unused, new_account: false })), 'phone_not_linked')

  await shop.passMinutes(2)
  const again = (await shop.signIn(phone, await shop.code(phone))).body
  shop.same('a linked number signs in to the same account', again.username, 'tess')
  shop.same('which has a password, and so can remove it', outcomeOf(await shop.as(again.token, 'DELETE', 'me/phone')), 200)
}

async function limits(shop) {
  await shop.connect('twilio', { countries: 'CN, gb' })
  const asked = async (phone) => outcomeOf(await shop.askCode(phone, '127.0.2.2'))
  // A mobile in Britain and in Germany; Guernsey, which shares +44; a premium line; a landline.
  shop.same('codes go only to mobiles in the allowed countries', await Promise.all(['+447400123456', '+4915123456789', '+447781123456', '+449098790000', '+442079460958'].map(asked)), [202, ...Array(4).fill('phone_not_reachable')])
  const flood = await Promise.all(Array.from({ length: 25 }, () => asked(shop.newNumber())))
  shop.same('a network gets 20 codes an hour', [202, 'too_many_codes'].map((outcome) => flood.filter((each) => each === outcome).length), [19, 6])

  const phone = shop.newNumber()
  await shop.connect('twilio', { codes_per_day: '20' })
  shop.same("nobody gets a code once the day's are used up", outcomeOf(await shop.askCode(phone)), 'sms_unavailable')
  const order = await shop.buyFor(await shop.phoneGuest(phone), await shop.route(7, 'K1'))
  shop.check('but confirmations go on', (await shop.sms.message(phone, 1)).text.includes(order.reference))
  const logs = shop.logs + shop.server.output
  shop.check('the log has the cause, and no number or secret', logs.includes('daily limit of SMS codes') && ![...smsSecrets, '138000000'].some((each) => logs.includes(each)))
}

export async function drill(check) {
  const folder = newFolder('phones')
  const shop = await PhoneShop.open(check, folder)
  try {
    for (const step of [setUp, guests, aliyunGuests, news, refusedTexts, providerFailures, accounts, linking, limits]) await step(shop)
  } finally {
    await shop.close()
    removeFolder(folder)
  }
}

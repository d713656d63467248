// A purchase with the keyboard alone, from the home page to the ticket, including sign-in and a seat on the map.
import assert from 'node:assert/strict'
import { visible } from '../browser.mjs'
import { demoPassword, signInToApi } from '../console/harness.mjs'
import { residentId } from '../people.mjs'
import { chooseFirstTrainByKeyboard } from './search.steps.mjs'

const keysMax = 40

export default async function ({ step, open, server, t, language }) {
  const person = await open()
  const { page, field, button } = person
  const keys = []
  let seat

  async function press(key) {
    keys.push(key)
    assert(keys.length <= keysMax, `more than ${keysMax} keys: ${keys.join(' ')}`)
    await page.keyboard.press(key)
  }

  async function tabTo(target) {
    await visible(target)
    while (!(await target.evaluate((element) => element === document.activeElement))) await press('Tab')
  }

  async function typeInto(target, text) {
    await tabTo(target)
    await page.keyboard.type(text)
  }

  await step('searches and selects a train', async () => {
    await person.goto('/')
    const [from, to] = language === 'zh' ? ['北京南', '上海虹桥'] : ['Beijing South', 'Shanghai Hongqiao']
    await chooseFirstTrainByKeyboard(person, { from, to }, press)
    await visible(page.locator('h1:focus', { hasText: t('booking.heading') }))
    await person.loaded()
  })

  await step('enters the passenger and selects a seat on the map', async () => {
    await typeInto(field(t('passenger.name')), 'Li Hua')
    await typeInto(field(t('passenger.number')), residentId())
    await tabTo(field(t('seat.auto')))
    await press('ArrowDown')
    await tabTo(page.locator('[data-seat][tabindex="0"]'))
    const first = await page.locator('[data-seat]:focus').getAttribute('data-seat')
    await press('ArrowDown')
    await press('Space')
    seat = await page.locator('[data-seat][aria-pressed=true]:focus').getAttribute('data-seat')
    assert.notEqual(seat, first)
    await person.inspect('seat')
  })

  await step('submits and signs in', async () => {
    await tabTo(button(t('booking.hold')))
    await press('Enter')
    const dialog = page.getByRole('dialog')
    await typeInto(field(t('account.username'), dialog), 'demo')
    await typeInto(field(t('account.password'), dialog), demoPassword)
    await press('Enter')
    await page.waitForURL('**/orders/*')
  })

  await step(`pays and has the ticket after at most ${keysMax} keys`, async () => {
    const { api } = await signInToApi(server.url, 'demo')
    const order = () => api('GET', new URL(page.url()).pathname)
    const pay = page.getByRole('button', { name: t('order.pay', { amount: '¥' }) })
    await visible(pay)
    await person.inspect('payment')
    await visible(page.getByRole('heading', { name: t('terms.heading') }))
    await tabTo(pay)
    await press('Enter')
    await visible(page.getByRole('button', { name: t('ticket.enlarge') }))
    const { status, tickets } = await order()
    assert.deepEqual([status, tickets[0].seat], ['TICKETED', seat])
    console.log(`    ${keys.length} keys besides typed text, sign-in included: ${keys.join(' ')}`)
  })
}

// A promo code from the console to a paid order, and back to the console's count.
import assert from 'node:assert/strict'
import { visible } from '../browser.mjs'
import { assertNoProducts, enterPassenger, openBooking, placedOrder } from './booking.steps.mjs'
import { dateIn } from './trips.steps.mjs'

export default async function ({ step, open, server, t }) {
  const options = { serviceWorkers: 'block' }
  const staff = await open({ username: 'staff', options })
  const buyer = await open({ username: 'demo', options })
  const date = await dateIn(buyer.api, 4)
  const c = (key, values) => t(`c.promoCodes.${key}`, values)
  const dialog = staff.page.getByRole('dialog')
  const row = staff.page.getByRole('row').filter({ hasText: 'SPRING-26' })
  const openList = () => staff.page.goto(`${server.url}/console/promo-codes`)
  const act = async (action) => {
    await row.getByRole('button').click()
    await staff.page.getByRole('menuitem', { name: c(action) }).click()
  }
  const book = async (train) => {
    await openBooking(buyer, { date, service: train })
    await enterPassenger(buyer, 'Li Hua')
    await buyer.button(t('promo.add')).click()
  }
  const enterCode = async (code) => {
    await buyer.field(t('promo.label')).fill(code)
    await buyer.page.keyboard.press('Enter')
  }
  const refused = (code) => visible(buyer.page.getByText(t(`promo.problems.${code}`)).first())
  const pay = async (name) => {
    await buyer.page.getByRole('button', { name }).click()
    await visible(buyer.page.getByRole('article').getByRole('img'))
    return placedOrder(buyer)
  }

  await step('the operator creates a code', async () => {
    await openList()
    await staff.button(c('create')).click()
    const typed = { code: 'spring-26', percent_off: '120', max_uses: '１００', max_uses_per_account: '1', minimum_total: '100', valid_until: `${date}T12:00`, last_travel_date: date }
    for (const [name, value] of Object.entries(typed)) await staff.field(c(name), dialog).fill(value)
    await staff.button(c('create'), dialog).click()
    await visible(dialog.getByText(c('numberUpTo', { max: 100 })))
    await staff.inspect('new-code')
    await staff.field(c('percent_off'), dialog).fill('20%')
    await staff.button(c('create'), dialog).click()
    await visible(row.getByText(c('usesOf', { uses: 0, max: 100 })))
  })

  await step('a passenger mistypes it, corrects it and pays the lower price', async () => {
    await book('G1')
    await assertNoProducts(buyer)
    assert.equal(await buyer.button(t('product.group.paste')).count(), 0)
    await enterCode('SPRNG')
    await refused('unknown_promo_code')
    await buyer.inspect('unknown')
    await enterCode('ｓｐｒｉｎｇ - 26')
    const line = buyer.page.getByText(t('promo.discount', { code: 'SPRING-26' }))
    await visible(line)
    await buyer.inspect('applied')
    await buyer.button(t('booking.hold')).click()
    const { total, discount } = await placedOrder(buyer)
    assert.equal(total.amount, 4 * discount.amount)
    await visible(line)
    await buyer.inspect('order')
    await assertNoProducts(buyer)
    const paid = await pay(t('order.pay', { amount: `¥${Math.floor(total.amount / 100)}` }))
    assert.deepEqual([paid.status, paid.total], ['TICKETED', total])
    await assertNoProducts(buyer)
  })

  await step('the same account cannot use it again', async () => {
    await book('G3')
    await enterCode('SPRING-26')
    await refused('promo_code_already_used')
  })

  await step('the console counts the use, and an edit keeps the other terms', async () => {
    await openList()
    await visible(row.getByText(c('usesOf', { uses: 1, max: 100 })))
    await staff.inspect('list')
    const stored = async () => (await staff.api('GET', '/admin/promo-codes')).promo_codes[0]
    const before = await stored()
    await act('edit')
    await staff.field(c('percent_off'), dialog).fill('100')
    await staff.field(c('max_uses_per_account'), dialog).fill('2')
    await staff.button(t('c.ui.save'), dialog).click()
    await visible(row.getByText(c('percentOff', { percent: 100 })))
    assert.deepEqual(await stored(), { ...before, percent_off: 100, max_uses_per_account: 2 })
  })

  await step('the passenger applies it again and gets a free ticket', async () => {
    await buyer.button(t('promo.apply')).click()
    await visible(buyer.page.getByText(t('promo.discount', { code: 'SPRING-26' })))
    await buyer.button(t('product.continueFree')).click()
    assert.equal((await placedOrder(buyer)).due.amount, 0)
    await buyer.inspect('free')
    assert.equal((await pay(t('order.getTickets'))).status, 'TICKETED')
  })

  await step('the operator switches it off', async () => {
    await act('disable')
    await staff.button(c('disable'), staff.page.getByRole('alertdialog').or(dialog)).click()
    await visible(row.getByText(c('statuses.disabled'), { exact: true }))
  })
}

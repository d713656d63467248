// A user tops up and reads their billing; an administrator deducts, sets a price and reads reports.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { signInToApi } from '../console/harness.mjs'
import { mockProviders } from '../../../test/drill/mock-providers.mjs'
import { newFolder, removeFolder } from '../../../test/drill/server.mjs'
import { inYuan } from './fixture.mjs'

const folder = newFolder('providers')
process.on('exit', () => removeFolder(folder))
const providers = await mockProviders(folder)
export const server = { flags: ['--payments', providers.file] }

export default async function ({ open, step, t, server: { url, north, south }, device }) {
  await north.runTask()
  await north.runTask({ status: 'FAILED' })
  await south.runTask()
  const user = await open({ username: 'north-user' })
  const admin = await open({ username: 'north-admin' })
  const dialogOf = ({ page }) => page.getByRole('dialog').or(page.getByRole('alertdialog'))
  const rowOf = ({ page }, text) => page.getByRole('row').filter({ hasText: text })
  const tab = ({ page }, key) => page.getByRole('tab', { name: t(key) }).click()
  const chipShows = (amount) => user.page.getByRole('banner').getByRole('link', { name: amount }).waitFor()
  async function downloadCsv(person, menu) {
    await person.button(menu).click()
    const [file] = await Promise.all([person.page.waitForEvent('download'), person.page.getByRole('menuitem', { name: 'CSV' }).click()])
    return readFile(await file.path(), 'utf8')
  }

  await step('a user tops up by QR code, or on a phone at the provider', async () => {
    await user.goto('/billing?recharge=1')
    await user.field(t('a.billing.amountIn', inYuan(t))).fill('5')
    await user.field(t(device === 'phone' ? 'payment.methods.stripe' : 'payment.methods.alipay')).check()
    await user.button(t('a.billing.topUp.pay')).click()
    await user.page.locator('[aria-invalid=true]').waitFor()
    await user.inspect('top-up')
    await user.field(t('a.billing.amountIn', inYuan(t))).fill('￥１,200.50')
    await user.button(t('a.billing.topUp.pay')).click()
    await user.page.waitForURL(/top_up=|\/pay\//)
    const [id, payment] = [...providers.payments].at(-1)
    if (payment.back) await user.page.goto(payment.back.replace(/^.*?(?=\/agency)/, url))
    else await dialogOf(user).getByRole('img', { name: t('a.billing.topUp.code') }).waitFor()
    await user.inspect('waiting')
    payment.isPaid = true
    await providers.notify(url, id)
    await user.page.getByText(t('a.billing.topUp.paid', { amount: '¥1,200.50' })).waitFor()
    await user.button(t('a.billing.topUp.back')).click()
    await rowOf(user, '+¥1,200.50').waitFor()
    await chipShows('¥2,200.00')
    await user.inspect('own')
  })

  await step('an administrator deducts once, although the first answer is lost', async () => {
    // A branch takes back only what it gave.
    const { api: staff } = await signInToApi(url, 'staff')
    await staff('POST', '/admin/agency/members/north-admin/funds', { kind: 'recharge', amount: '200', remark: 'transfer' })
    for (const amount of ['-150', '-50']) await staff('POST', '/admin/agency/members/north-user/funds', { kind: 'deduction', amount, remark: 'moved to the branch' })
    await admin.api('POST', '/admin/agency/members/north-user/funds', { kind: 'recharge', amount: '200', remark: 'cash' })
    await admin.goto('/billing')
    await rowOf(admin, 'north-user').first().getByRole('link').click()
    await admin.page.getByRole('tab').first().waitFor()
    await admin.button(t('a.billing.change.action')).click()
    await admin.field(t('a.billing.kind'), dialogOf(admin)).selectOption('deduction')
    await admin.field(t('a.billing.amountIn', inYuan(t))).fill('200')
    await admin.field(t('a.billing.remark')).fill('=重复出票 <b>')
    await admin.button(t('a.billing.change.review')).click()
    await dialogOf(admin).getByText('¥2,000.00').waitFor()
    await admin.inspect('confirm')
    await admin.page.route('**/members/*/funds', (route) => route.fetch().then(() => route.abort()), { times: 1 })
    await admin.button(t('c.ui.confirm')).click()
    await chipShows('¥2,000.00')
    await dialogOf(admin).getByRole('alert').or(admin.page.getByText(t('a.billing.change.done', { user: 'north-user', balance: '¥2,000.00' }))).first().waitFor()
    if (await dialogOf(admin).count()) await admin.button(t('c.ui.confirm')).click()
    await dialogOf(admin).waitFor({ state: 'detached' })
    assert.equal((await user.api('GET', '/agency/me')).balance, '2000.0000')
  })

  await step('the operator sees a recharge at once, although their own balance stays', async () => {
    const operator = await open({ username: 'staff' })
    await operator.goto('/billing?user=south-user&recharge=1')
    await operator.field(t('a.billing.amountIn', inYuan(t))).fill('77')
    await operator.field(t('a.billing.remark')).fill('bank transfer')
    await operator.button(t('a.billing.change.review')).click()
    await operator.inspect('recharge')
    await operator.button(t('c.ui.confirm')).click()
    await rowOf(operator, '+¥77.00').waitFor()
    await operator.inspect('recharged')
  })

  await step("the dashboard leads to the administrator's own top-up", async () => {
    await admin.goto('/')
    await admin.page.getByRole('link', { name: t('a.dashboard.topUp'), exact: true }).click()
    await admin.button(t('a.billing.topUp.pay')).waitFor()
  })

  await step('and sets a price with a tier, which the user then sees', async () => {
    await admin.goto('/prices?add=1')
    await admin.field(t('a.ui.operation')).selectOption('issue_ticket')
    await admin.field(t('a.prices.form.fee', inYuan(t))).fill('3')
    await admin.button(t('a.prices.form.addTier')).click()
    await admin.field(t('a.prices.form.after')).fill('1,000')
    await admin.field(t('a.prices.form.tierFee', inYuan(t))).fill('2.5')
    await admin.button(t('c.ui.save')).click()
    await admin.page.getByText(t('a.prices.form.notOwn')).waitFor()
    await admin.inspect('price')
    await admin.field(t('a.ui.user')).fill('north-user')
    await admin.button(t('c.ui.save')).click()
    await rowOf(admin, 'north-user').getByText('¥2.50').waitFor()
    await admin.inspect('prices')
    await tab(user, 'a.billing.tabs.prices')
    await rowOf(user, t('a.ui.types.issue_ticket')).getByText('¥2.50').waitFor()
    assert.doesNotMatch(await user.page.getByRole('table').innerText(), /[{}]/)
    await user.inspect('price-list')
  })

  await step('the user filters entries and downloads a statement', async () => {
    await tab(user, 'a.billing.tabs.entries')
    await rowOf(user, '-¥200.00').waitFor()
    await user.inspect('entries')
    await user.field(t('a.ui.terminal')).selectOption(north.terminal.id)
    await rowOf(user, '-¥200.00').waitFor({ state: 'detached' })
    await rowOf(user, '-¥0.50').waitFor()
    await tab(user, 'a.billing.tabs.days')
    await rowOf(user, '¥2,000.00').waitFor()
    assert.match(await downloadCsv(user, t('a.billing.days.statement')), /1200\.5000/)
  })

  await step("reports show only the administrator's part", async () => {
    await admin.goto('/reports?by=week')
    await rowOf(admin, '50%').waitFor()
    await admin.inspect('weeks')
    assert.match(await downloadCsv(admin, t('c.ui.export')), /00:00[^,]*,2,1,50/)
    await tab(admin, 'a.reports.names.errors')
    await rowOf(admin, t('a.ui.types.query_av')).waitFor()
    await tab(admin, 'a.reports.names.terminals')
    await rowOf(admin, 'NORTH1').waitFor()
    assert.equal(await admin.page.getByRole('row').count(), 2)
    await admin.inspect('terminals')
    await rowOf(admin, 'NORTH1').getByRole('link').click()
    await admin.page.waitForURL(/terminal=/)
    await admin.field(t('c.reports.groupBy')).selectOption('month')
    await rowOf(admin, '50%').waitFor()
  })
}

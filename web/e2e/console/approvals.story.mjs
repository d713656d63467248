// A voucher above a daily limit waits for a second person, and a miscounted drawer is put right.
import assert from 'node:assert/strict'
import { visible } from '../browser.mjs'

export default async function ({ open, step, t }) {
  const owner = await open({ username: 'staff' })
  await owner.api('PUT', '/admin/grants', { username: 'demo', role: 'support' })
  const agent = await open({ username: 'demo' })
  const dialog = owner.page.getByRole('dialog')
  const rowOf = ({ page }, reason) => page.getByRole('row').filter({ hasText: reason })
  const goodwill = async () => (await owner.api('GET', '/admin/reports/staff')).rows.find(({ employee }) => employee.name === 'demo')?.goodwill_given.amount

  async function submitDialog() {
    await dialog.locator('[type=submit]').click()
    await dialog.waitFor({ state: 'detached' })
  }

  async function decide(verb, reason) {
    await owner.button(t(`c.approvals.${verb}`), rowOf(owner, reason)).click()
    await owner.inspect(verb)
    await owner.button(t(`c.approvals.${verb}`), dialog).click()
    await dialog.waitFor({ state: 'detached' })
  }

  await step('the owner lowers the limit of customer service', async () => {
    await owner.goto('/approvals/limits')
    await owner.inspect('limits')
    await owner.button(t('c.approvals.limits.edit'), owner.page.locator('[data-role=support]')).click()
    await owner.field(t('c.approvals.kinds.goodwill'), dialog).fill('50')
    await owner.inspect('edit-limits')
    await submitDialog()
  })

  await step('vouchers above it are not issued', async () => {
    for (const reason of ['Lost suitcase', 'For a friend']) {
      await agent.goto('/vouchers')
      await agent.field(t('c.vouchers.amount')).fill('80')
      await agent.field(t('c.vouchers.reason')).fill(reason)
      await agent.button(t('c.vouchers.issue')).click()
      await visible(agent.page.getByText(/waits for a second person|等待另一位同事/))
    }
    await agent.inspect('above-limit')
    assert.equal(await goodwill(), undefined)
  })

  await step('the owner is told, approves one and declines the other', async () => {
    await owner.goto('/jobs')
    await owner.page.locator('[data-banner=approvals]').getByRole('link').click()
    await visible(rowOf(owner, 'Lost suitcase'))
    await owner.inspect('waiting')
    await decide('approve', 'Lost suitcase')
    await decide('decline', 'For a friend')
    assert.equal(await goodwill(), 8000)
  })

  await step('the agent gets the code of the approved voucher', async () => {
    await agent.goto('/approvals')
    await visible(rowOf(agent, 'For a friend').getByText(t('c.approvals.statuses.declined')))
    await agent.inspect('decided')
    await agent.button(t('c.approvals.showCode')).click()
    const code = await agent.page.locator('[data-voucher-code]').innerText()
    await agent.inspect('code')
    assert.equal((await owner.api('POST', '/voucher-checks', { code })).balance.amount, 8000)
  })

  await step('the staff report names the agent', async () => {
    await owner.goto('/reports/staff')
    await visible(owner.page.getByRole('cell', { name: 'demo', exact: true }))
    await owner.inspect('report')
  })

  await step('a promo code without a bound waits for the owner', async () => {
    await owner.api('PUT', '/admin/grants', { username: 'demo', role: 'finance' })
    await assert.rejects(agent.api('POST', '/admin/promo-codes', { code: 'HALF', percent_off: 50 }), /approval_required/)
    await owner.goto('/approvals')
    await visible(rowOf(owner, 'HALF').getByText(t('c.approvals.promo', { discount: '50%', uses: t('c.approvals.unlimited') })))
    await owner.inspect('promo-code')
    await decide('approve', 'HALF')
    assert.equal((await owner.api('GET', '/admin/promo-codes?q=HALF')).total, 1)
  })

  await step("the owner corrects a clerk's count", async () => {
    await owner.api('PUT', '/admin/grants', { username: 'demo', role: 'clerk' })
    const { shift_id } = await agent.api('POST', '/admin/shifts', { opening_float: 5000 })
    await agent.api('POST', `/admin/shifts/${shift_id}/close`, { counted: 500 })
    await owner.goto(`/shifts/${shift_id}`)
    await owner.button(t('c.counter.correction.action')).click()
    await owner.field(t('c.counter.shift.counted'), dialog).fill('50')
    await owner.field(t('c.counter.correction.reason'), dialog).fill('A zero was left out')
    await owner.inspect('correct-count')
    await submitDialog()
    await visible(owner.page.getByText('A zero was left out'))
    await owner.inspect('corrected-shift')
  })
}

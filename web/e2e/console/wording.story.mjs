// An administrator offers German, rewords a text and resets it.
import assert from 'node:assert/strict'
import { openOnCoachLine } from './pricing.steps.mjs'
import { chooseLanguages } from './wording.steps.mjs'

export const server = { empty: true, flags: ['--unguarded'] }
export const variants = ['en-phone', 'zh-desktop']

export default async function ({ open, step, t, server }) {
  const admin = await openOnCoachLine(open, server)
  const { page, button, field, goto, inspect, api } = admin
  const row = page.locator('[data-key="email.news.confirmed"]')
  const text = '<b>Servus</b> von {operator}: {reference} ist gebucht.'

  await step('makes German the default', async () => {
    await goto('/wording')
    await chooseLanguages(admin, ['Deutsch', 'English'])
    assert.deepEqual((await api('GET', '/settings')).languages, ['de', 'en'])
  })

  await step('refuses a text without its placeholder, and shows markup as text', async () => {
    await field(t('c.wording.search')).fill('vielen dank')
    await row.getByRole('button', { name: t('c.wording.reword') }).click()
    await field(t('c.wording.own')).fill('Servus von {operator}')
    await button(t('c.wording.save')).click()
    await page.getByText(/(must contain|必须包含) \{reference\}/).waitFor()
    await inspect('refused')
    await field(t('c.wording.own')).fill(text)
    await button(t('c.wording.save')).click()
    await row.getByText(text).waitFor()
    await inspect('reworded')
  })

  await step('restores the original', async () => {
    await row.getByRole('button', { name: t('c.wording.reset') }).click()
    await page.getByRole('dialog').getByRole('button', { name: t('c.wording.reset') }).click()
    await row.getByText(text).waitFor({ state: 'detached' })
  })
}

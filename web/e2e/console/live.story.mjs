// An administrator connects mail and payments on the go-live page, with mistakes on the way, and downloads a backup.
import assert from 'node:assert/strict'
import { mkdtempSync, statSync } from 'node:fs'
import { mockPayments } from '../../../test/drill/mock-services.mjs'
import { newFolder, removeFolder, run } from '../../../test/drill/server.mjs'
import { startSmtpServer } from '../../../test/support/smtp_server.mjs'
import { connectMail, connectStripe, downloadBackup, fillSection, openSection, saveSection, saveSite } from './live.steps.mjs'

export const variants = ['en-desktop', 'zh-phone']

export default async function ({ open, step, t }) {
  const folder = newFolder('live')
  // On another file system than the server's data, which may be in memory.
  const disk = mkdtempSync(`${statSync(folder).dev === statSync('/dev/shm').dev ? '/var/tmp' : '/dev/shm'}/chepiao-backups-`)
  const [smtp, stripe, owner] = await Promise.all([startSmtpServer(), mockPayments(folder), open({ username: 'staff' })])
  const { page, button, field } = owner
  try {
    await step('the banner leads to the checklist', async () => {
      await owner.goto('/jobs')
      await page.getByRole('link', { name: t('c.goLive.bannerLink') }).click()
      await page.locator('[data-step=mail][data-done=false]').waitFor()
      await owner.inspect('start')
      await saveSite(owner)
      await button(t('c.ui.save'), await fillSection(owner, 'site', { address: 'localhost' })).click()
      await page.getByText(t('c.goLive.invalid.address')).waitFor()
    })
    await step("a wrong password shows the server's reason, and the saved one still works", async () => {
      await connectMail(owner, smtp)
      assert.equal(await field(t('c.goLive.sections.mail.password.label')).inputValue(), '')
      const card = await fillSection(owner, 'mail', { password: 'mistyped' })
      await button(t('c.ui.save'), card).click()
      await card.getByRole('alert').getByText(/535/).waitFor()
      for (const name of ['stripe', 'wechat_pay', 'sandbox', 'sign_on']) await openSection(owner, name)
      await owner.inspect('refused')
      await fillSection(owner, 'mail', { password: '' })
      await field(t('c.goLive.sendTo')).fill('owner@example.org')
      await button(t('c.goLive.test'), card).click()
      await card.getByText(t('c.goLive.passed')).waitFor()
      await smtp.emailTo('owner@example.org')
    })
    await step('a live key ends test mode', async () => {
      await connectStripe(owner, stripe, { key: 'sk_live_story' })
      await page.locator('[data-banner=test-mode]').waitFor({ state: 'detached' })
    })
    await step('a downloaded backup verifies', async () => {
      await saveSection(owner, 'backups')
      await page.getByText(t('c.goLive.warnings.backups_beside_data')).waitFor()
      await page.getByText(t('c.goLive.backups.generations.monthly'), { exact: true }).waitFor()
      await page.locator('[data-step=backups][data-done=false]').waitFor()
      await saveSection(owner, 'backups', { folder: disk })
      await page.reload()
      const verified = run('verify', '--data', await downloadBackup(owner, folder))
      assert.equal(verified.code, 0, verified.out + verified.err)
      await page.locator('[data-step=backups][data-done=true]').waitFor()
      await openSection(owner, 'stripe')
      await owner.inspect('done')
    })
    await step('a new backup disk has to be accepted', async () => {
      removeFolder(disk)
      await page.reload()
      await page.getByText(t('c.goLive.backups.states.missing')).waitFor()
      await owner.inspect('disk-missing')
      await button(t('c.goLive.backups.accept'), await openSection(owner, 'backups')).click()
      await button(t('c.goLive.backups.accept'), page.locator('[role$=dialog], dialog')).click()
      await page.locator('[data-step=backups][data-done=true]').waitFor()
    })
    await step('removing the provider reopens its step', async () => {
      await button(t('c.goLive.remove'), await openSection(owner, 'stripe')).click()
      await button(t('c.goLive.remove'), page.locator('[role$=dialog], dialog')).click()
      await page.locator('[data-step=payments][data-done=false]').waitFor()
    })
  } finally {
    smtp.stop()
    removeFolder(disk)
    removeFolder(folder)
  }
}

// The owner turns on the off-site copy, sees its disk go missing, and restores with the downloaded key.
import assert from 'node:assert/strict'
import { readFileSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { newFolder, removeFolder, run } from '../../../test/drill/server.mjs'
import { visible } from '../browser.mjs'
import { signInToApi } from './harness.mjs'
import { fillSection, openSection, saveSection } from './live.steps.mjs'

export const variants = ['en-desktop', 'zh-phone']

export default async function ({ open, step, t, server }) {
  const owner = await open({ username: 'staff' })
  const { page, button, field } = owner
  const folder = newFolder('offsite-story')
  const [place, keyFile] = [join(folder, 'copy'), join(folder, 'key.txt')]
  const [copied, failed] = ['copiedUntil', 'failed'].map((name) => t(`c.goLive.offsite.${name}`, { time: '\n', reason: '\n' }).split('\n')[0].trim())
  let card

  await step('a recovery key is made and saved as a file', async () => {
    await owner.goto('/go-live')
    card = await openSection(owner, 'offsite')
    await card.scrollIntoViewIfNeeded()
    await owner.inspect('bucket')
    await field(t('c.goLive.sections.offsite.storage.label'), card).selectOption('folder')
    await fillSection(owner, 'offsite', { folder: `${place}-mistyped` })
    const [download] = await Promise.all([page.waitForEvent('download'), button(t('c.goLive.offsite.createKey'), card).click()])
    await download.saveAs(keyFile)
    const sheet = readFileSync(keyFile, 'utf8')
    await visible(card.getByText(sheet.split('\n')[0]))
    await owner.inspect('key')
  })

  await step('after a correction of the place, saving gives a file with the command that restores', async () => {
    await fillSection(owner, 'offsite', { folder: place })
    const [download] = await Promise.all([page.waitForEvent('download'), saveSection(owner, 'offsite')])
    await download.saveAs(keyFile)
    const sheet = readFileSync(keyFile, 'utf8')
    assert(sheet.includes(`chepiao restore ${place} --recovery-key-file`), sheet)
  })

  await step('the page shows how far the copy has come, and why it stops', async () => {
    await visible(card.getByText(copied))
    renameSync(place, `${place}-unplugged`)
    await signInToApi(server.url, 'staff')
    await visible(card.getByText(failed))
    await owner.inspect('failed')
  })

  await step('another place needs a new file', async () => {
    await fillSection(owner, 'offsite', { folder: `${place}-new` })
    await visible(card.getByText(t('c.goLive.offsite.moved')))
    await button(t('c.ui.save'), card).click()
    await visible(card.getByText(t('c.ui.required')))
    await owner.inspect('moved')
  })

  await step('the file restores the copy', async () => {
    const restored = run('restore', `${place}-unplugged`, '--recovery-key-file', keyFile, '--data', join(folder, 'data'), '--rehearsal')
    assert.equal(restored.code, 0, restored.out + restored.err)
    removeFolder(folder)
  })
}

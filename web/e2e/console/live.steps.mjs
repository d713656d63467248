// The steps of the go-live page. Each expects the person to be on it.
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'

export async function openSection({ page }, name) {
  const card = page.locator(`[data-section=${name}]`)
  if ((await card.locator('h2 button').getAttribute('aria-expanded')) !== 'true') await card.locator('h2 button').click()
  return card
}

// `values` are texts by field name.
export async function fillSection(person, name, values) {
  const card = await openSection(person, name)
  for (const [field, value] of Object.entries(values)) {
    const input = person.field(person.t(`c.goLive.sections.${name}.${field}.label`), card)
    await input.waitFor({ state: 'attached' })
    if (!(await input.isVisible())) await card.locator('summary').click()
    await input.fill(value)
  }
  return card
}

export async function saveSection(person, name, values = {}) {
  const card = await fillSection(person, name, values)
  await person.button(person.t('c.ui.save'), card).click()
  await card.getByText(person.t('c.goLive.saved')).waitFor()
}

// The page suggests the address at which it was opened.
export const saveSite = (person) => saveSection(person, 'site')

export const connectMail = (person, { url, user, password, certificate }, from = 'tickets@example.org') =>
  saveSection(person, 'mail', { server: url, from, user, password, trusted_certificates: certificate })

export const connectStripe = (person, { address }, { key = 'sk_test_story', webhookSecret = 'whsec_story' } = {}) =>
  saveSection(person, 'stripe', { address, secret_key: key, webhook_secrets: webhookSecret })

// Backs up now, downloads the archive and unpacks it in `folder`. Returns the path for `chepiao verify --data`.
export async function downloadBackup(person, folder) {
  const { page, button, t } = person
  const card = await openSection(person, 'backups')
  await person.loaded()
  const downloads = button(t('c.goLive.backups.download'), card)
  const earlier = await downloads.count()
  await button(t('c.goLive.backups.now'), card).click()
  await downloads.nth(earlier).waitFor()
  const [download] = await Promise.all([page.waitForEvent('download'), downloads.first().click()])
  execFileSync('tar', ['-xf', await download.path(), '-C', folder])
  return join(folder, download.suggestedFilename().replace(/\.tar$/, ''))
}

// The coach demo opens in the browser's language, with its stops and a page that staff have translated.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { CoachDemo } from '../../../test/drill/coach-demo.mjs'
import { notGerman } from '../../../test/drill/demo-translations.mjs'
import { newFolder } from '../../../test/drill/server.mjs'
import { visible } from '../browser.mjs'
import { startPrepared } from '../console/server.mjs'

export const variants = ['en-desktop', 'zh-phone']

export function startServer() {
  const folder = newFolder('translations')
  return startPrepared(new CoachDemo(join(folder, 'data')), folder)
}

export default async function ({ open, step, t }) {
  const passenger = await open({ language: 'de', options: { serviceWorkers: 'block' } })
  const { page } = passenger
  const readGerman = async () => assert.deepEqual(notGerman(`${await page.title()} ${await page.locator('#app').innerText()}`.replace('中文', '')), [])
  const source = '## Bags\n\nOne bag is free.'

  await step('a French browser gets French, and finds a stop by its French name', async () => {
    const french = await open({ language: 'fr', options: { serviceWorkers: 'block' } })
    await french.goto('/')
    await french.page.getByRole('combobox', { name: french.t('search.from'), exact: true }).fill('salzbo')
    await visible(french.page.getByRole('option', { name: 'Salzbourg', exact: true }))
    await french.inspect('french')
  })

  await step('a German one gets the stops and passes in German', async () => {
    await passenger.goto('/')
    await page.getByRole('combobox', { name: passenger.t('search.from'), exact: true }).click()
    await visible(page.getByRole('option', { name: 'Wien', exact: true }))
    await readGerman()
    await passenger.goto('/passes')
    await visible(page.getByText('Zehnerkarte München–Salzburg'))
    await readGerman()
    await passenger.inspect('passes')
  })

  await step('staff see that a new page lacks its translation, and type it', async () => {
    const staff = await open({ username: 'staff', application: 'console' })
    await staff.api('PUT', '/admin/shop/pages/luggage', { title: { en: 'Luggage' }, text: { en: source } })
    await passenger.goto('/help/luggage')
    await visible(page.getByText(passenger.t('help.otherLanguage')))
    const text = (key, values) => t(`c.wording.translations.${key}`, values)
    await staff.goto('/wording')
    await visible(staff.page.getByText(text('missingIn', { name: 'Deutsch', count: 2 })))
    await staff.inspect('list')
    await staff.page.getByLabel(text('onlyMissing')).check()
    for (const [kind, translation] of [['page', '## Koffer\n\nEin Koffer ist frei.'], ['page_title', 'Gepäck']]) {
      await staff.button(text('translate'), staff.page.locator(`[data-kind=${kind}]`)).click()
      await staff.field(text('own')).fill(translation)
      await staff.inspect(kind)
      await staff.button(text('save')).click()
      await staff.page.locator(`[data-kind=${kind}]`).waitFor({ state: 'detached' })
    }
    await visible(staff.page.getByText(text('completeIn', { name: 'Deutsch' })))
  })

  await step('the passenger reads it', async () => {
    await passenger.goto('/help')
    await page.getByRole('link', { name: 'Gepäck' }).click()
    await visible(page.getByRole('heading', { name: 'Koffer' }))
    assert.equal(await page.getByText(passenger.t('help.otherLanguage')).count(), 0)
    await readGerman()
    await passenger.inspect('page')
  })
}

// An administrator changes settings while a colleague does too, and reads their history.
import assert from 'node:assert/strict'
import { openOnCoachLine } from './pricing.steps.mjs'

export const server = { empty: true, flags: ['--unguarded', '--presale-days', '20'] }
export const variants = ['en-phone', 'zh-desktop']

export default async function ({ open, step, t, server }) {
  const { page, button, field, goto, inspect, api } = await openOnCoachLine(open, server)
  const s = (key, values) => t(`c.settings.${key}`, values)
  const setting = (name) => page.locator(`[data-setting=${name}]`)
  const input = (name) => setting(name).locator('input')

  await step('shows bounds, defaults and the flag that overrides a setting', async () => {
    await goto('/settings')
    await setting('hold-seconds').getByText(s('default', { value: s('amount.seconds', { n: 600 }) })).waitFor()
    await setting('presale-days').getByText(s('overriddenBy', { source: '--presale-days', value: s('amount.days', { n: 20 }) })).waitFor()
  })

  await step('shows errors at their fields', async () => {
    await input('passengers-per-order').fill('65')
    await input('zone').fill('Europe/Atlantis')
    await button(s('save')).click()
    await setting('passengers-per-order').getByText(t('c.pricing.form.wholeNumber', { min: 1, max: 64 })).waitFor()
    await input('passengers-per-order').fill('８')
    await button(s('save')).click()
    await setting('zone').getByText('IANA').waitFor()
    await inspect('errors')
    await input('zone').fill('Europe/Lisbon')
  })

  await step('keeps what was typed when someone else saved first', async () => {
    await button(s('addRate')).click()
    await field(t('c.ui.from')).fill('2026-01-01')
    await field(s('rate')).fill('6,5')
    await field(s('rateProducts')).fill('standard')
    await inspect('tax-rate')
    await field(s('comment')).fill('Groups <b>of eight</b>')
    await api('PATCH', '/admin/catalog/settings', { values: { 'hold-seconds': 900 } })
    await button(s('save')).click()
    await page.getByText(s('outdated')).waitFor()
    await page.waitForFunction(() => document.querySelector('[data-setting=hold-seconds] input').value === '900')
    await button(s('save')).click()
    await page.getByText(s('saved')).waitFor()
    const shop = await api('GET', '/settings')
    assert.deepEqual([shop.passengers_max, shop.hold_seconds], [8, 900])
  })

  await step('lists who changed what', async () => {
    await page.getByRole('link', { name: s('history') }).click()
    const row = await page.getByRole('row', { name: 'Groups <b>of eight</b>' }).innerText()
    for (const text of ['owner', '64 → 8', s('rateFrom', { percent: 6.5, from: '2026-01-01' }), '(standard)']) assert(row.includes(text), row)
    await inspect('history')
  })

  await step('sets up a border, and says which country has no rate', async () => {
    await goto('/settings')
    const addStation = async (name, station) => {
      await setting(name).getByRole('combobox', { name: s(name === 'station-countries' ? 'stations' : 'crossingStations') }).fill(station)
      await page.getByRole('option', { name: station }).click()
    }
    await setting('station-countries').getByRole('button', { name: s('addCountry') }).click()
    await setting('station-countries').locator('select').selectOption('ES')
    await addStation('station-countries', 'Porto')
    await setting('tax-rates').locator('.text-warn').waitFor()
    await button(s('addRate')).click()
    await field(t('c.ui.from')).last().fill('2026-01-01')
    await field(s('rate')).last().fill('10')
    await setting('tax-rates').locator('select').last().selectOption('ES')
    await field(s('rateCrossBorder')).last().check()
    await setting('tax-rates').locator('.text-warn').waitFor({ state: 'detached' })
    await button(s('addCrossing')).click()
    for (const station of ['Coimbra', 'Porto']) await addStation('border-crossings', station)
    await setting('border-crossings').locator('select').first().selectOption('PT')
    await setting('border-crossings').locator('select').last().selectOption('ES')
    await field(s('km')).first().fill('100')
    await field(s('km')).last().fill('13')
    await input('seller-iban').fill('PT50 0002 0123 1234 5678 9015 5')
    await button(s('save')).click()
    await setting('seller-iban').locator('[aria-invalid=true]').waitFor()
    await inspect('border')
    await input('seller-iban').fill('pt50 0002 0123 1234 5678 9015 4')
    await button(s('save')).click()
    await page.getByText(s('saved')).waitFor()
    const { settings } = await api('GET', '/admin/catalog/settings')
    const stored = (name) => settings.find((each) => each.name === name).value
    assert.deepEqual(stored('border-crossings'), [{ between: ['CBR', 'OPO'], km: { ES: 13, PT: 100 } }])
    assert.deepEqual(stored('station-countries'), [{ code: 'ES', stations: ['OPO'] }])
    assert.deepEqual(stored('tax-rates').find(({ country }) => country), { from: '2026-01-01', permille: 100, country: 'ES', cross_border: true })
  })
}

// An operator with a three-stop coach line draws a coach, prices the line, and sets its rules and quotas.
import assert from 'node:assert/strict'
import { activateWorkingDraft } from './catalog.steps.mjs'
import { changeFare, fareCell, openOnCoachLine } from './pricing.steps.mjs'

export const server = { empty: true, flags: ['--unguarded'] }

export default async function ({ open, step, t, server }) {
  const staff = await openOnCoachLine(open, server)
  const { page, button, field, goto, inspect, api } = staff
  const p = (key, values) => t(`c.pricing.${key}`, values)
  const dialog = page.getByRole('dialog')
  const inForce = (path) => api('GET', `/admin/catalog/drafts/in-force/${path}`)
  const openTab = (name) => page.getByRole('tab', { name: p(`option.tab.${name}`) }).click()
  async function saveDialog() {
    await button(t('c.ui.save'), dialog).click()
    await dialog.waitFor({ state: 'detached' })
  }
  async function offer() {
    const date = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10)
    return (await api('GET', `/journeys?from=LIS&to=OPO&date=${date}`)).journeys[0].classes.find((each) => each.class === 'seat')
  }

  await step('changes a fare, and the shop charges it', async () => {
    await changeFare(staff, { from: 'Lisboa', to: 'Porto', price: '２１,５' })
    assert.equal((await offer()).price.amount, 2150)
    assert.equal((await inForce('fares/OPO,LIS,seat')).amount, 2150)
  })

  await step('draws a coach by keyboard and mouse', async () => {
    await goto('/catalog/seat-maps/editor')
    await field(p('seats.type')).fill('中巴/38')
    await button(p('seats.seat', { label: '1A' })).focus()
    for (const key of ['ArrowDown', 'ArrowRight', 'Space']) await page.keyboard.press(key)
    await button(p('seats.seat', { label: '3D' })).click()
    await button(p('seats.removeRow')).click()
    await button(p('seats.addRows')).click()
    await field(p('class')).nth(1).selectOption('first')
    await button(p('seats.removeColumn')).nth(1).click()
    await page.getByText(p('seats.places', { count: 40 })).waitFor()
    await field(p('seats.firstRow')).nth(1).fill('9')
    await page.getByText(p('seats.repeated', { labels: '9A, 9B, 9C' })).waitFor()
    await field(p('seats.firstRow')).nth(1).fill('10')
    await inspect('seat-map')
    await button(t('c.ui.save')).click()
    await page.getByRole('link', { name: '中巴/38' }).waitFor()
  })

  await step('puts it into the formation of the line', async () => {
    await goto('/catalog/formations')
    await button(p('editNamed', { name: 'bus45' })).click()
    await field(p('seats.type'), dialog).selectOption('中巴/38')
    await dialog.getByText(p('seats.places', { count: 40 })).waitFor()
    await inspect('formation')
    await saveDialog()
  })

  await step('refuses a fare that is no amount, and takes a paste', async () => {
    await goto('/catalog/fares')
    await fareCell(staff, 'Lisboa', 'Coimbra').fill('12.345')
    await button(p('matrix.save')).click()
    await page.getByRole('alert').waitFor()
    await staff.context.grantPermissions(['clipboard-read', 'clipboard-write'])
    await page.evaluate(() => navigator.clipboard.writeText('€14.00\t24\r\n\t11,50\r\n'))
    await page.keyboard.press('ControlOrMeta+V')
    await button(p('matrix.save')).click()
    await page.getByText(p('savedToDraft')).waitFor()
    assert.equal(await fareCell(staff, 'Coimbra', 'Porto').inputValue(), '11.50')
    await inspect('matrix')
  })

  await step('adds a rate, a discount and a multiplier', async () => {
    await openTab('distance')
    await button(p('rates.add')).click()
    await field(p('class'), dialog).selectOption('first')
    await button(t('c.ui.save'), dialog).click()
    await dialog.getByText(t('c.ui.required')).waitFor()
    await field(p('inCurrency', { label: p('rates.perKm'), currency: 'EUR' }), dialog).fill('0.125')
    await saveDialog()
    await openTab('passengers')
    await button(p('types.add')).click()
    await field(p('classes.nameEn'), dialog).fill('Student')
    await field(p('passengerRules.pays'), dialog).fill('50%')
    await saveDialog()
    await openTab('adjustments')
    await button(p('multipliers.add')).click()
    await field(p('multipliers.percent'), dialog).fill('125')
    await field(p('multipliers.aheadFrom'), dialog).fill('6')
    await inspect('multiplier')
    await saveDialog()
  })

  await step('writes refund fees', async () => {
    await goto('/catalog/rules/editor')
    await field(p('name')).fill('Flex')
    await field(p('rules.timeLeft')).first().fill('0')
    await button(t('c.ui.save')).click()
    await page.getByText(p('rules.repeated')).waitFor()
    await field(p('rules.timeLeft')).first().fill('48')
    await inspect('rules-editor')
    await button(t('c.ui.save')).click()
    await page.getByRole('row', { name: 'Flex' }).getByText(p('option.status.current')).waitFor()
    await page.getByText(p('option.status.replaced')).waitFor()
  })

  await step('protects seats for the counter', async () => {
    await goto('/catalog/quotas')
    await button(p('quotas.add')).click()
    await field(p('name'), dialog).fill('Walk-in')
    await field(p('quotas.seats'), dialog).fill('4')
    await button(t('c.ui.save'), dialog).click()
    await dialog.getByText(p('quotas.whoMissing')).waitFor()
    await field(p('option.channel.counter'), dialog).check()
    await button(p('quotas.addRelease'), dialog).click()
    await inspect('quota')
    await saveDialog()
  })

  await step('tests a price in the draft and in force', async () => {
    await goto('/catalog/fares/tester')
    await field(p('passengerType')).selectOption('student')
    await page.locator('[data-result=draft]').getByText(p('tester.refund', { fee: '€3', returned: '€12' })).waitFor()
    assert.equal(await page.locator('[data-result=draft] strong').innerText(), '€15')
    assert.equal(await page.locator('[data-result=in-force] strong').innerText(), '€21.50')
    await inspect('tester')
  })

  await step('activates it all', async () => {
    await activateWorkingDraft(staff)
    const { blocks } = await inForce(`coach-layouts/${encodeURIComponent('中巴~2F38')}`)
    assert.deepEqual(blocks[0].missing, ['2B', '3D'])
    assert.equal((await inForce('rates/first')).minor_per_1000_km, 12_500)
    const seat = await offer()
    assert.deepEqual([seat.price.amount, seat.available], [2400, 34 - 4])
  })
}

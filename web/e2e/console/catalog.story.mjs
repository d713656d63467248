// A planner builds a coach line in the editors, reviews and activates it, takes a sold day out, and rolls back.
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { day, order, traveller } from '../../../test/drill/client.mjs'
import { activateReviewedDraft, pasteStops, reviewWorkingDraft, stopCell } from './catalog.steps.mjs'
import { signInToApi } from './harness.mjs'

const drafts = '/admin/catalog/drafts'
const copied = '站名\t到达\t出发\t里程\r\n上海虹桥\t\t２２：３０\t0\r\n"<b>Lake</b> Side"\t23:50:00\t0:05\t80.5\r\n海角\t1.30\t\t150\r\n'

function demoWith(text, replacement) {
  const demo = new URL('../../../demo/', import.meta.url)
  return readdirSync(demo).filter((name) => /\.(csv|toml)$/.test(name))
    .map((name) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(readFileSync(new URL(name, demo), 'utf8').replace(text, replacement)) }))
}

export default async function ({ open, step, t, server }) {
  const staff = await open({ username: 'staff' })
  const { page, button, field, api } = staff
  const c = (key, values) => t(`c.catalog.${key}`, values)
  const dialog = page.getByRole('dialog')
  const choose = async (menu, item) => {
    await button(menu).click()
    await page.getByRole('menuitem', { name: item }).click()
  }
  const saveDialog = async () => {
    await button(c('save'), dialog).click()
    await dialog.waitFor({ state: 'detached' })
  }
  const workingDraft = async () => `${drafts}/${(await api('GET', drafts)).drafts.find(({ state }) => state === 'open').id}`
  let line, sold, walkIn

  await step('a calendar is the first edit, and starts a draft', async () => {
    await staff.goto('/catalog/calendars')
    await page.getByText(c('draft.firstEdit')).waitFor()
    await button(c('days.add')).click()
    await field(c('fields.name'), dialog).fill('Coast')
    await dialog.locator(`[data-day="${day(0)}"]`).focus()
    await page.keyboard.press('ArrowRight')
    await page.keyboard.press('Space')
    await staff.inspect('calendar')
    await saveDialog()
    assert.deepEqual((await api('GET', `${await workingDraft()}/calendars/Coast`)).removed, [day(1)])
  })

  await step('stops are pasted, corrected at the cell, and saved with their new stations', async () => {
    await staff.goto('/catalog/services/new')
    await page.getByText(c('draft.changeCount', { count: 1 })).waitFor()
    await field(c('fields.numbers')).fill('C901')
    await field(c('fields.formation')).selectOption('CR400AF-A')
    await field(c('fields.calendar')).selectOption('Coast')
    await pasteStops(staff, copied)
    await page.getByText(c('stops.errors.time')).waitFor()
    await button(c('stops.createStations', { count: 2 })).click()
    await field('海角').fill('CAPE')
    await staff.inspect('pasted')
    await stopCell(staff, 2, 'km').focus()
    await page.keyboard.press('Enter')
    await page.keyboard.press('Enter')
    await page.keyboard.type('130')
    await button(c('save')).click()
    await page.waitForURL(/services\/C901\/edit/)
    await page.getByText(c('service.unpriced', { count: 3 })).waitFor()
    line = await api('GET', `${await workingDraft()}/services/C901`)
    assert.deepEqual(line.stops.map((stop) => Object.values(stop).slice(0, 4).join(' ')), ['AOH  22:30 0', 'BLA 23:50 24:05 80500', 'CAPE 25:30  150000'])
  })

  await step('the change of another editor is shown, not overwritten', async () => {
    await stopCell(staff, 1, 'depart').fill('22:00')
    await api('POST', `${await workingDraft()}/edits`, { edits: [{ collection: 'services', key: 'C901', etag: line.etag, value: { ...line, kind: 'G' } }] })
    await button(c('save')).click()
    await button(c('problem.loadTheirs')).click()
    await page.getByText(c('unsaved.note')).waitFor({ state: 'detached' })
    await page.getByText(c('service.unpriced', { count: 3 })).waitFor({ state: 'detached' })
    assert.deepEqual([await field(c('fields.kind')).inputValue(), await stopCell(staff, 1, 'depart').inputValue()], ['G', '22:30'])
  })

  await step('the return runs three times a day, and shows in the diagram', async () => {
    await choose(t('c.ui.actions'), c('service.makeReturn'))
    await field(c('service.departsAt')).fill('6:00')
    await field(c('service.count')).fill('3')
    await field(c('service.every')).fill('240')
    await staff.inspect('return')
    await saveDialog()
    await choose(t('c.ui.actions'), c('service.showDiagram'))
    await field(c('fields.date')).fill(day(4))
    await page.getByRole('heading', { name: c('diagram.summary', { line: '上海虹桥 – 海角', count: 5 }) }).waitFor()
    await page.locator('canvas').first().waitFor()
    await staff.inspect('diagram')
    await page.getByRole('tab', { name: c('diagram.table') }).click()
    assert.match(await page.getByRole('row', { name: /C904/ }).innerText(), /10:00\s+11:25 – 11:40\s+13:00/)
  })

  await step('a station in use is not deleted', async () => {
    await staff.goto('/catalog/stations?edited=true')
    await choose(c('actionsFor', { name: '海角' }), t('c.ui.delete'))
    await button(t('c.ui.delete'), dialog).click()
    await dialog.getByText(/C901, C902/).waitFor()
    await button(t('c.ui.cancel'), dialog).click()
    await button('海角').click()
    await field(c('fields.time'), dialog).fill('9:30')
    await staff.inspect('station')
    await saveDialog()
  })

  await step('an edit is discarded, and the rest goes on sale', async () => {
    await reviewWorkingDraft(staff)
    await choose(c('actionsFor', { name: 'C906' }), c('draft.discard'))
    await button(c('draft.discard'), dialog).click()
    await page.getByText(c('difference.added', { count: 3 })).waitFor()
    await staff.inspect('review')
    assert.equal(await activateReviewedDraft(staff), 2)
    const { journeys } = await api('GET', `/journeys?from=AOH&to=CAPE&date=${day(4)}`)
    const buyer = await signInToApi(server.url, 'demo')
    sold = await buyer.api('POST', '/orders', order(journeys[0].legs[0].departure_id, 'AOH', 'CAPE', 1))
    walkIn = await api('POST', '/admin/counter/orders', { ...order(journeys[0].legs[0].departure_id, 'AOH', 'CAPE', 1), passengers: [traveller(99)], phone: '+8613800138000' })
    await api('POST', `/admin/orders/${walkIn.order_id}/payments`, { method: 'counter' })
  })

  await step('taking out a sold day needs a decision, and can wait for a set time', async () => {
    await staff.goto('/catalog/services/C901/edit')
    await button(c('singleDay.add')).click()
    await field(c('fields.date'), dialog).fill(day(4))
    await dialog.getByRole('checkbox', { name: c('fields.runs') }).uncheck()
    await saveDialog()
    await reviewWorkingDraft(staff)
    await page.getByRole('listitem').filter({ hasText: walkIn.reference }).getByRole('link', { name: '+8613800138000' }).waitFor()
    await button(c('activation.now')).click()
    await page.getByText(c('activation.choosePolicy')).waitFor()
    await page.getByRole('checkbox', { name: c('activation.later') }).check()
    await page.locator('[type=datetime-local]').fill(`${day(2)}T03:00`)
    await staff.inspect('impact')
    await button(c('activation.schedule')).click()
    await button(c('activation.cancel')).click()
    assert.equal(Date.parse((await api('GET', drafts)).drafts[0].schedule.at), Date.parse(`${day(2)}T03:00+08:00`))
    await button(t('c.ui.confirm'), dialog).click()
    await page.getByRole('checkbox', { name: c('activation.later') }).uncheck()
    assert.equal(await activateReviewedDraft(staff, 'refund'), 3)
    assert.equal((await api('GET', `/admin/orders/${sold.order_id}`)).status, 'CANCELLED')
  })

  await step('an older version is exported and restored', async () => {
    await staff.goto('/catalog/history/1')
    const [file] = await Promise.all([page.waitForEvent('download'), button(t('c.ui.export')).click()])
    assert.equal(readFileSync(await file.path(), 'latin1').slice(0, 2), 'PK')
    await button(c('history.rollBackTo')).click()
    await dialog.getByText(c('difference.removed', { count: 3 })).waitFor()
    await staff.inspect('rollback')
    await button(c('history.rollBack'), dialog).click()
    await page.getByRole('link', { name: c('history.numbered', { number: 4 }) }).waitFor()
    assert.equal((await api('GET', `${drafts}/in-force/services?q=C901`)).total, 0)
  })

  await step('loose tables are uploaded, and their report names the line and the remedy', async () => {
    await staff.goto('/catalog/upload')
    const input = page.locator('[type=file]:enabled')
    await input.setInputFiles({ name: 'notes.zip', mimeType: 'application/zip', buffer: Buffer.from('no archive') })
    await page.getByRole('alert').getByText(c('draft.failed.upload')).waitFor()
    await input.setInputFiles(demoWith('G1,2,JGK,08:23:00', 'G1,2,JGK,=1+1'))
    await page.getByText(c('feed.place', { file: 'stops.csv', line: 3 })).waitFor()
    await staff.inspect('report')
    const [report] = await Promise.all([page.waitForEvent('download'), button(c('feed.download')).click()])
    assert.match(readFileSync(await report.path(), 'utf8'), /,stops\.csv,3,bad_time,(?!"?=)/)
  })

  await step('an upload that cuts a fare to a hundredth is activated only with consent', async () => {
    await page.locator('[type=file]:enabled').setInputFiles(demoWith('G,VNP,AOH,second,55300', 'G,VNP,AOH,second,553'))
    await page.getByText(c('feed.place', { file: 'stops.csv', line: 3 })).waitFor({ state: 'detached' })
    // The old report goes as the upload begins, and leaving the page would cancel it. The input is back when it is imported.
    await page.locator('[type=file]:enabled').waitFor({ state: 'attached' })
    await reviewWorkingDraft(staff)
    await page.getByText(c('risks.acceptFirst')).waitFor()
    assert(await button(c('activation.now')).isDisabled())
    await staff.inspect('risks')
    await page.getByRole('group', { name: c('risks.kinds.fares') }).getByRole('checkbox').check()
    assert.equal(await activateReviewedDraft(staff), 5)
  })

  await step('an auditor can look, but not edit', async () => {
    await api('PUT', '/admin/grants', { username: 'demo', role: 'auditor' })
    const auditor = await open({ username: 'demo' })
    await auditor.goto('/catalog/services/G1/edit')
    await auditor.page.getByText(c('draft.readOnly')).waitFor()
    assert(await stopCell(auditor, 1, 'depart').isDisabled())
    assert.equal(await auditor.button(c('save')).count(), 0)
  })
}

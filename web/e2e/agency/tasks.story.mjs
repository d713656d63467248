// The dashboard, the task list and a task's page, as a user and as their administrator.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { flight, inDays, inYuan } from './fixture.mjs'
import { addTerminal } from './terminal.mjs'

const booking = {
  segments: [flight, { from: 'SHA', to: 'PEK', date: inDays(6), flight: 'MU5101', cabin: 'C' }],
  passengers: [{ name: '张三', idType: 'NI', idNo: '11010519491231002X' }, { name: 'LI/NA', type: 'CHD', birthday: '2020-05-01' }],
  extra: { costCentre: 'A-17' },
}
const screen = ' 1.张三 2.LI/NA CHD HX3K9M\r 3.  CA1501 Y   PEKSHA HK2   0830 1040\r 4.<b>PEK/T 010-1234</b>'
const booked = {
  result: { pnr: 'HX3K9M', fare: '2480.00', segments: [{ flight: 'CA1501', status: 'HK2' }, { flight: 'MU5101', status: 'HK2' }], screen },
  log: [{ command: 'SI:12345/secret/41', screen: 'PEK001 SIGNED IN A' }, { command: 'RT HX3K9M', screen }],
}

const receiver = createServer((request, response) => request.resume().on('end', () => response.end('ok')))
await once(receiver.listen(0, '127.0.0.1').unref(), 'listening')

export const server = { flags: ['--callback-port', String(receiver.address().port)] }

export default async ({ open, step, t, server }) => {
  const { north, south } = server
  const submit = async (type, params, more) => (await north.api('POST', '/tasks', { type, params, ...more })).task_id
  const failed = await north.runTask({ status: 'FAILED', error_message: 'NO ROUTING' })
  const foreign = await south.runTask()
  const user = await open({ username: north.user })
  const { page } = user
  const dialog = page.getByRole('dialog')
  let bookingId

  await step('a result and its command log appear on the open page', async () => {
    const { key_id } = await north.api('POST', '/agency/keys', { name: 'ERP', tier: 'raw' })
    bookingId = await submit('book_pnr', booking, { callback: { key_id, url: `http://127.0.0.1:${receiver.address().port}/results` } })
    const task = await north.terminal.take()
    await user.goto(`/tasks/${bookingId}`)
    await page.getByText(t('a.tasks.standing.RUNNING')).waitFor()
    await north.terminal.report(task, booked)
    const reportedAt = Date.now()
    await page.getByText('> SI:***').waitFor()
    console.log(`      the result showed ${Date.now() - reportedAt} ms after its report`)
    await page.getByRole('cell', { name: '11010519491231002X' }).waitFor()
    assert.match(await page.locator('main').innerText(), /¥2,480\.00[^]*<b>PEK/)
    await page.getByText(t('a.callbacks.states.delivered')).waitFor()
    await user.inspect('task')
  })

  await step('the dashboard leads to the failed task, which is retried', async () => {
    await user.goto('/')
    await page.getByText('NO ROUTING').waitFor()
    await page.locator('main canvas').waitFor()
    await user.inspect('dashboard-user')
    await page.getByRole('link', { name: t('a.dashboard.retryFailed') }).click()
    await user.field(t('a.tasks.selectTask', { id: failed })).check()
    await user.button(`${t('a.tasks.actions.retry')} (1)`).click()
    await user.button(t('a.tasks.batch.retry.confirm'), dialog).click()
    await north.terminal.finish({ result: { flights: [{ flight: 'CA1501', seats: 9 }] } })
    await user.button(t('c.ui.clearFilters')).click()
    await page.getByRole('row').nth(3).waitFor()
  })

  await step('the export holds the results of the filtered list', async () => {
    await user.field(t('a.tasks.fields.pnr')).fill('ｈｘ3k9m')
    await page.keyboard.press('Enter')
    await page.getByRole('row').nth(2).waitFor({ state: 'detached' })
    await user.button(t('c.ui.export')).click()
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('menuitem', { name: t('a.tasks.export.withResults', { format: 'CSV' }) }).click()])
    const text = readFileSync(await file.path(), 'utf8')
    assert(text.includes('MU5101') && !text.includes('NO ROUTING'), text)
  })

  await step('the search finds a PNR, and no task of another', async () => {
    await user.button(t('a.tasks.search.button')).click()
    await user.field(t('a.tasks.search.label')).fill(foreign)
    await dialog.getByText(t('a.tasks.search.none')).waitFor()
    await user.field(t('a.tasks.search.label')).fill('hx3k9m')
    await page.keyboard.press('Enter')
    await page.waitForURL(`**/tasks/${bookingId}`)
  })

  const admin = await open({ username: north.admin, options: { colorScheme: 'dark' } })
  const decision = admin.page.getByRole('dialog')
  const simple = await addTerminal(server.url, server.staff, { office: north.office, pid: 'NORTH2', simple: true })
  await simple.call('/api/get_task')

  await step('an administrator settles a ticketing of unknown outcome', async () => {
    const id = await submit('issue_ticket', { pnr: 'HX3K9M', maxFare: '900' }, { terminals: [simple.id] })
    await simple.finish({ status: 'UNKNOWN', error_message: 'ETDZ timed out' })
    await admin.goto('/')
    await admin.page.getByText('ETDZ timed out').waitFor()
    await admin.inspect('dashboard-admin')
    await admin.page.getByText('ETDZ timed out').click()
    await admin.button(t('a.tasks.actions.settle')).click()
    await decision.getByText(t('a.tasks.settle.verdicts.done'), { exact: true }).click()
    const confirm = admin.button(t('a.tasks.settle.confirm.done'))
    assert(await confirm.isDisabled())
    await admin.field(t('a.tasks.settle.checked')).check()
    await admin.field(t('a.tasks.reason')).fill('DETR')
    await admin.field(t('a.tasks.settle.fare', inYuan(t))).fill('19,000')
    await admin.field(t('a.tasks.settle.numbers')).fill('999-1234567890-91')
    await confirm.click()
    await decision.getByText(t('a.tasks.settle.userShort', { user: north.user })).waitFor()
    await admin.inspect('settle')
    await admin.field(t('a.tasks.settle.fare', inYuan(t))).fill('８６０.5')
    await confirm.click()
    await admin.page.getByText(t('a.tasks.entries.fare')).waitFor()
    await admin.page.getByRole('listitem').getByText('999-1234567891').waitFor()
    assert.equal((await north.api('GET', `/tasks/${id}`)).fare_paid, '860.5000')
  })

  await step('a write that was reported too late is retried after a check, and reassigned', async () => {
    const id = await submit('cancel_pnr', { pnr: 'HX3K9M' }, { terminals: [north.terminal.id] })
    await north.terminal.report(await north.terminal.finish({ status: 'FAILED' }), { status: 'DONE' })
    await admin.goto(`/tasks/${id}`)
    await admin.button(t('a.tasks.actions.retry')).click()
    await admin.button(t('a.tasks.batch.retry.confirm'), decision).click()
    await admin.button(t('a.tasks.batch.retryAnyway')).click()
    await admin.page.getByText(t('a.tasks.standing.ASSIGNED')).waitFor()
    await admin.button(t('a.tasks.actions.reassign')).click()
    await admin.field(t('a.ui.terminal'), decision).selectOption(simple.id)
    await admin.button(t('a.tasks.batch.reassign.confirm'), decision).click()
    await admin.page.getByRole('link', { name: 'NORTH2' }).waitFor()
    await simple.finish()
  })

  await step('a bulk action says which tasks it left', async () => {
    const whole = await submit('extract_pnr', { pnr: 'HX3K9M' }, { terminals: [north.terminal.id, simple.id], for_each: true })
    await admin.goto('/tasks')
    await admin.button(t('a.tasks.moreFilters')).click()
    await admin.field(t('a.tasks.selectPage')).check()
    await admin.inspect('list')
    assert.equal(await admin.page.getByText(south.user).count(), 0)
    await north.terminal.finish({ result: 'NO PNR' })
    await admin.button(`${t('a.tasks.actions.priority')} (3)`).click()
    await admin.button(t('a.tasks.batch.priority.confirm'), decision).click()
    await decision.getByText(t('a.tasks.batch.outcome', { done: 2, refused: 1 })).waitFor()
    await admin.button(t('a.tasks.batch.ok')).click()
    await admin.page.getByRole('link', { name: new RegExp(`^${whole}\\b`) }).click()
    await admin.page.getByRole('heading', { name: t('a.tasks.parts') }).waitFor()
    await admin.button(t('a.tasks.actions.cancel')).click()
    await admin.button(t('a.tasks.batch.cancel.confirm'), decision).click()
    await admin.page.getByRole('row').getByText(t('a.ui.states.CANCELLED')).waitFor()
    await admin.inspect('parts')
  })
}

// An administrator adds and connects terminals, watches one at work and deletes another; a user sees only a list.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { signedHeaders } from '../../../test/drill/agency-caller.mjs'
import { png } from '../../../test/drill/png.mjs'
import { flight } from './fixture.mjs'

export default async function ({ open, step, t, server }) {
  const admin = await open({ username: 'north-admin' })
  const { page, button, field } = admin
  const dialog = page.getByRole('dialog').or(page.getByRole('alertdialog'))
  const card = (pid) => page.getByRole('listitem').filter({ hasText: `PEK001 / ${pid}` })
  const codeIn = (label) => dialog.getByRole('group', { name: label, exact: true })
  const openTab = (name) => page.getByRole('tab', { name }).click()
  const choose = async (pid, item) => {
    await button(t('a.terminals.actionsFor', { name: `PEK001 / ${pid}` })).click()
    await page.getByRole('menuitem', { name: item, exact: true }).click()
  }
  const { north } = server

  await step('add three terminals and connect one with its secret', async () => {
    await admin.goto('/terminals?add=1')
    await card('NORTH1').waitFor()
    await field('PID', dialog).fill('north1')
    await button(t('c.ui.add'), dialog).click()
    await dialog.getByText(t('a.terminals.add.pidTaken', { pid: 'NORTH1' })).waitFor()
    await field('PID', dialog).fill('ａ01 ~ a03')
    await field(t('a.terminals.group'), dialog).fill('夜班')
    await admin.inspect('add')
    await button(t('a.terminals.add.several', { count: 3 }), dialog).click()
    await codeIn(t('a.terminals.enrol.command')).getByText(/A03\s+python3 terminal.py --server http:\S+ --code[ =]\S+$/).waitFor()
    await admin.inspect('enrol')

    await dialog.getByText(t('a.terminals.enrol.useSecret')).click()
    await button(t('a.terminals.enrol.createSecret')).click()
    const [, key, secret] = (await codeIn(t('a.terminals.enrol.secret')).getByText(/A03/).textContent()).match(/terminal = "(\d+)"\nsecret = "(\S+)"/)
    const [target, body] = ['/api/get_task', '{}']
    await fetch(server.url + target, { method: 'POST', body, headers: { 'content-type': 'application/json', ...signedHeaders({ target, body, key, secret, id: randomUUID() }) } })
    await dialog.getByText(t('a.terminals.summary', { online: 1, total: 3 })).waitFor()
    await button(t('a.terminals.enrol.done')).click()
    await card('A01').getByText(t('a.terminals.simple')).waitFor()
  })

  await step('pause, edit and delete', async () => {
    await choose('A01', t('a.terminals.quiet'))
    await card('A01').getByText(t('a.terminals.statuses.quiet')).waitFor()
    await choose('A02', t('c.ui.edit'))
    await field(t('a.terminals.name'), dialog).fill('<b>出票机</b>')
    await field(t('a.terminals.group'), dialog).fill('')
    await admin.inspect('edit')
    await button(t('c.ui.save'), dialog).click()
    await card('A02').getByText(`<b>出票机</b> · ${t('a.terminals.simple')}`).waitFor()
    await choose('A03', t('a.terminals.delete.action'))
    await button(t('a.terminals.delete.action'), dialog).click()
    await card('A03').waitFor({ state: 'detached' })
  })

  await step('a card shows its status and screen as they change', async () => {
    const screen = { kind: 'png', body: png(640, 360, (y) => Buffer.alloc(640 * 3, Buffer.of(20, 60 + y / 3, 160))).toString('base64') }
    await north.terminal.call('/api/v1/agent/heartbeat', { cpu: 12, screen: { kind: 'text', body: '>RT HX3K9\r\n <script>1.LI/NA' } })
    await north.runTask({ type: 'book_pnr', params: { ...flight, passengers: [{ name: 'LI/NA' }] }, result: { pnr: 'HX3K9' }, screen })
    await north.api('POST', '/tasks', { type: 'query_av', params: flight, terminals: [north.terminal.id] })
    await north.terminal.take()
    await card('NORTH1').getByText(t('a.terminals.statuses.busy')).waitFor()
    await card('NORTH1').locator('canvas[data-drawn]').waitFor()
    assert.equal(await page.getByText('SOUTH1').count(), 0)
    await admin.inspect('cards')
    await choose('NORTH1', t('a.terminals.delete.action'))
    await button(t('a.terminals.delete.action'), dialog).click()
    await dialog.getByText(/unfinished tasks|未完成的任务/).waitFor()
    await button(t('c.ui.cancel'), dialog).click()
  })

  await step('find it in the table and look at its work', async () => {
    await field(t('a.terminals.view')).selectOption('table')
    await field(t('a.ui.status')).selectOption('busy')
    await page.getByRole('link', { name: 'PEK001 / A01' }).waitFor({ state: 'detached' })
    await page.getByRole('link', { name: 'PEK001 / NORTH1' }).click()
    await page.getByRole('row').filter({ hasText: t('a.ui.types.query_av') }).waitFor()
    await admin.inspect('detail')
    await openTab(t('a.terminals.tabs.produced'))
    await page.getByRole('link', { name: 'HX3K9' }).waitFor()
    await openTab(t('a.terminals.tabs.changes'))
    await page.getByRole('cell', { name: t('a.terminals.changes.online'), exact: true }).waitFor()
    await openTab(t('a.terminals.tabs.screens'))
    await button(t('a.terminals.screens.request')).click()
    await page.getByText(t('a.terminals.screens.requested')).waitFor()
    await page.getByRole('img', { name: t('a.terminals.screens.numbered', { number: 2 }) }).click()
    await page.getByRole('group').getByText('<script>1.LI/NA').waitFor()
    await admin.inspect('screens')
  })

  await step('a user sees the terminals they may use', async () => {
    const user = await open({ username: 'north-user' })
    await user.goto('/terminals')
    await user.page.getByRole('row').filter({ hasText: 'NORTH1' }).getByText(t('a.terminals.statuses.busy')).waitFor()
    assert.equal(await user.page.getByText('SOUTH1').count() + await user.button(t('a.terminals.add.heading')).count(), 0)
    await user.inspect('own')
  })
}

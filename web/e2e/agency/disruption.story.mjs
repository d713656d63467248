// An agent's train is cancelled: the notification, the replacement in the PNR, the refund, and the money.
import assert from 'node:assert/strict'
import { Terminal } from '../../../test/drill/agency-office.mjs'
import { Callbacks } from '../../../test/drill/callbacks.mjs'
import { until } from '../../../test/drill/disrupted-agency.mjs'
import { inDays } from './fixture.mjs'

export const server = { rail: true }

const trip = { kind: 'rail', from: 'VNP', to: 'AOH', date: inDays(4), train: 'G1', class: 'O' }

async function startRailTerminal({ staff, program }) {
  const { terminal_id: id } = await staff('POST', '/admin/agency/terminals', { office: 'BJS001', pid: 'RAIL1' })
  const { code } = await staff('POST', `/admin/agency/terminals/${id}/invitation`)
  const terminal = new Terminal(`${program.data}/..`, { id, code }, program.port)
  terminal.start()
  return terminal
}

async function runTask(api, type, params) {
  const { task_id: id } = await api('POST', '/tasks', { type, params })
  const task = await until(type, () => api('GET', `/tasks/${id}`).then((now) => ['DONE', 'FAILED'].includes(now.state) && now))
  assert.equal(task.state, 'DONE', task.error)
  return task
}

async function handleCancellation({ open, step, t, server: { north, staff } }, callbacks) {
  const balance = async () => Number((await north.api('GET', '/agency/me')).balance)
  const { pnr } = await runTask(north.api, 'book_pnr', { ...trip, passengers: [{ name: '周晓彤', idType: 'PP', idNo: 'E10000001' }] })
  const fare = Number((await runTask(north.api, 'issue_ticket', { kind: 'rail', pnr })).result.total)
  const key = await north.api('POST', '/agency/keys', { name: 'ERP', tier: 'hmac' })
  const agent = await open({ username: north.user })
  const { page, button } = agent
  const task = page.getByRole('article').first()

  await step('the agent subscribes a program to disruptions', async () => {
    await agent.goto('/disruptions')
    await button(t('a.disruptions.callback.add')).click()
    await agent.field(t('a.callbacks.address')).fill(callbacks.urlFor('erp', key))
    await agent.inspect('subscribe')
    await button(t('c.ui.save')).click()
    await button(t('a.disruptions.callback.edit')).waitFor()
  })

  await step('the cancellation reaches the open inbox, with the new train', async () => {
    await agent.goto('/notifications')
    await agent.loaded()
    const { journeys } = await staff('GET', `/journeys?from=${trip.from}&to=${trip.to}&date=${trip.date}`)
    const departure = (train) => journeys.find(({ legs }) => legs[0].service === train).legs[0].departure_id
    await staff('POST', `/admin/departures/${departure('G1')}/delay`, { minutes: 20 })
    await page.getByRole('listitem').filter({ hasText: pnr }).waitFor()
    await staff('POST', `/admin/departures/${departure('G1')}/cancel`, { move_to: [departure('G3')] })
    await page.getByRole('listitem').filter({ hasText: pnr }).first().getByText(`G3 ${trip.date}`).waitFor()
    await page.getByRole('link', { name: t('a.disruptions.superseded') }).waitFor()
    await agent.inspect('inbox')
  })

  await step('it leads to the PNR, which shows the replacement', async () => {
    await page.getByRole('link', { name: pnr }).first().click()
    await button(t('a.entry.form.send')).click()
    await task.getByText('G3', { exact: true }).first().waitFor()
    await agent.inspect('pnr')
  })

  await step('the passenger will not take it, and the whole fare comes back', async () => {
    const before = await balance()
    await button(t('a.entry.sent.refund'), task).click()
    await button(t('a.entry.form.review')).click()
    await button(t('a.entry.confirm.send')).click()
    await task.getByText(t('a.tasks.fields.credited')).waitFor()
    await agent.inspect('refunded')
    assert.equal(await balance(), before + fare - 0.5)
    await agent.goto('/billing?own=1')
    await page.getByRole('row').filter({ hasText: t('a.billing.kinds.fare_refund') }).getByText(fare.toFixed(2)).waitFor()
    await agent.inspect('money')
  })

  await step('the list and the deliveries have both disruptions', async () => {
    await agent.goto(`/disruptions?reference=${pnr}`)
    await page.getByRole('listitem').filter({ hasText: pnr }).nth(1).waitFor()
    await agent.inspect('list')
    await button(t('a.disruptions.callback.edit')).click()
    await page.getByRole('link', { name: t('a.disruptions.callback.deliveries') }).click()
    await page.getByRole('row').filter({ hasText: pnr }).filter({ hasText: t('a.callbacks.states.delivered') }).nth(1).waitFor()
    await agent.inspect('callbacks')
    assert.deepEqual(callbacks.heard.map(({ said, isSigned }) => [said.event, isSigned]), [['delayed', true], ['moved', true]])
  })
}

export default async function (story) {
  const callbacks = new Callbacks()
  await callbacks.open()
  const terminal = await startRailTerminal(story.server)
  try {
    await terminal.works()
    await handleCancellation(story, callbacks)
  } finally {
    await terminal.stop()
    callbacks.close()
  }
}

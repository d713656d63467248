// An agent finds a fare, books it with an extra for a child, and changes the ticket at its quoted price.
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Terminal } from '../../../test/drill/agency-office.mjs'
import { until } from '../../../test/drill/disrupted-agency.mjs'
import { writeLine } from '../../../test/drill/server.mjs'
import { inDays } from './fixture.mjs'

const products = `[[product]]
code = "trade"
name_zh = "代理价"
name_en = "Trade"
percent = 80
channels = ["agency"]
[[product]]
code = "flex"
name_zh = "灵活票"
name_en = "Flex"
percent = 120
[[product]]
code = "bag"
kind = "extra"
category = "luggage"
name_zh = "大件行李"
name_en = "Large bag"
amount = 3000
`
const feed = mkdtempSync(join(tmpdir(), 'rail-offers-'))
process.on('exit', () => rmSync(feed, { recursive: true }))
writeLine(feed, { seats: 100, stations: 2, services: 3, departs: '10:00:00', code: (i) => ['VNP', 'AOH'][i], files: { 'products.toml': products, 'passengers.csv': 'type,percent\nadult,100\nchild,50\n' } })

export const server = { rail: true, feed }

const date = inDays(4)

async function sellAndChange({ open, step, t, server: { north, staff } }) {
  const agent = await open({ username: north.user })
  const { page, button } = agent
  const form = page.getByRole('form', { name: t('a.entry.form.label') })
  const field = (name, values) => form.getByLabel(t(`a.entry.form.${name}`, values), { exact: true })
  const task = page.getByRole('article').first()
  async function confirm(name) {
    await button(t('a.entry.form.review')).click()
    await button(t('a.entry.confirm.send')).waitFor()
    if (name) await agent.inspect(name)
    await button(t('a.entry.confirm.send')).click()
  }

  await step('a search shows fares, extras, a delay and a cancellation', async () => {
    const { task_id: id } = await north.api('POST', '/tasks', { type: 'query_av', params: { kind: 'rail', from: 'VNP', to: 'AOH', date } })
    const { lines } = await until('the search', async () => (await north.api('GET', `/tasks/${id}`)).result)
    const departure = (number) => lines.find(({ train }) => train === number).departure_id
    await staff('POST', `/admin/departures/${departure('X2')}/delay`, { minutes: 25 })
    await staff('POST', `/admin/departures/${departure('X3')}/cancel`, {})
    await agent.goto('/new-task')
    await button(t('a.ui.kinds.rail'), form).click()
    for (const [name, value] of Object.entries({ from: 'VNP', to: 'AOH', date })) await field(name).fill(value)
    await button(t('a.entry.form.send')).click()
    await task.getByRole('row', { name: /X1.*¥40\.00 (代理价|Trade)/ }).waitFor()
    await task.getByRole('row', { name: /X2.*10:27/ }).waitFor()
    await task.getByRole('row', { name: /X3/ }).getByText(t('a.tasks.result.trainCancelled')).waitFor()
    await agent.inspect('search')
  })

  await step('a child with a bag is booked at the fare for agencies, and ticketed', async () => {
    await button(t('a.ui.types.book_pnr'), task).click()
    await page.getByRole('menuitem', { name: 'X1' }).click()
    await field('class').selectOption('O')
    for (const [i, [name, number]] of [['周晓彤', 'E10000001'], ['周小宝', 'E10000002']].entries()) {
      if (i) await button(t('a.entry.form.addPassenger')).click()
      await field('name').nth(i).fill(name)
      await field('idType').nth(i).selectOption('PP')
      await field('idNo').nth(i).fill(number)
    }
    await field('railType').nth(1).selectOption('CHILD')
    await button(t('a.entry.form.addExtra')).nth(1).click()
    await page.getByRole('menuitem').click()
    await field('product').selectOption('TRADE')
    await agent.inspect('booking-form')
    await confirm('booking-confirm')
    await task.getByText('¥90.00').waitFor()
    await button(t('a.ui.types.issue_ticket'), task).click()
    await confirm()
    await button(t('a.entry.sent.refund'), task).waitFor()
  })

  await step('its page leads to a change, which first names its price', async () => {
    await task.getByRole('link').first().click()
    await page.getByRole('link', { name: t('a.ui.types.change_ticket') }).click()
    await field('train').fill('X2')
    await field('product').selectOption('FLEX')
    await agent.inspect('change-form')
    await confirm('change-confirm')
    await task.getByText(t('a.tasks.codes.price_changed')).first().waitFor()
    await agent.inspect('change-price')
  })

  await step('at that price the change is made and charged', async () => {
    const balance = async () => Number((await north.api('GET', '/agency/me')).balance)
    const before = await balance()
    await task.getByRole('button', { name: /¥/ }).click()
    const price = Number(await field('surchargeMax').inputValue())
    await confirm()
    await task.getByText(t('a.tasks.fields.topay'), { exact: true }).waitFor()
    assert.equal(await balance(), before - price - 0.5)
    await task.getByRole('link').first().click()
    await page.getByRole('row', { name: /X2.*(灵活票|Flex)/ }).waitFor()
    await agent.inspect('changed')
  })

  const say = async (text) => {
    await page.getByLabel(t('a.entry.text.label')).fill(text)
    await button(t('a.entry.text.fill')).click()
  }

  await step('a text fills in what is sold, and asks about the rest', async () => {
    await agent.goto('/new-task')
    await say('订灵活票 周晓彤 带大件行李 带自行车')
    await page.getByText(t('a.entry.text.questionLeft')).waitFor()
    assert.equal(await field('product').inputValue(), 'FLEX')
    await agent.inspect('text-question')
  })

  await step('a text refunds everybody, after a warning of the fee', async () => {
    const [{ pnr }] = (await north.api('GET', '/tasks?type=issue_ticket')).tasks
    await say(`${pnr} 全部退票`)
    await form.getByRole('checkbox', { name: t('a.entry.form.refund'), checked: true }).waitFor()
    await agent.inspect('refund-form')
    await button(t('a.entry.form.review')).click()
    await page.getByText(t('a.entry.confirm.refund')).waitFor()
    await agent.inspect('refund-confirm')
    await button(t('a.entry.confirm.send')).click()
    await task.getByText(t('a.tasks.statuses.refunded'), { exact: true }).first().waitFor()
  })
}

export default async function (story) {
  const { staff, program } = story.server
  const { terminal_id: id } = await staff('POST', '/admin/agency/terminals', { office: 'BJS001', pid: 'RAIL1' })
  const { code } = await staff('POST', `/admin/agency/terminals/${id}/invitation`)
  const terminal = new Terminal(`${program.data}/..`, { id, code }, program.port)
  terminal.start()
  try {
    await terminal.works()
    await sellAndChange(story)
  } finally {
    await terminal.stop()
  }
}

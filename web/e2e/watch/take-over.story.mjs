// A job that was imported from an env.py is edited in the console. One of its two passengers has a ticket.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { program } from '../../../test/drill/server.mjs'
import { visible } from '../browser.mjs'
import { demoPassword, signInToApi } from '../console/harness.mjs'
import { dateIn, findLeg, passengers, pay, sellOut } from '../shop/trips.steps.mjs'
import { consolePassword } from './fixture.mjs'

export default async function ({ server, t, step, open }) {
  const { api: buyer } = await signInToApi(server.shop.url, 'demo')
  const { api: other } = await signInToApi(server.shop.url, 'demo2')
  const train = { train: 'G101', days: 4, seats: 'business' }
  const party = passengers(2)
  for (const person of party) await buyer('POST', '/me/travellers', person)
  await pay(buyer, await buyer('POST', '/orders', { legs: [(await findLeg(buyer, train)).leg], passengers: [party[0]] }))
  await sellOut(other, await findLeg(other, train))

  const source = join(server.folder, 'env.py')
  writeFileSync(source, `USER_ACCOUNTS = [{'key': 0, 'user_name': 'demo', 'password': '${demoPassword}', 'type': 'pwd'}]
QUERY_JOBS = [{'job_name': 'home', 'account_key': 0, 'left_dates': ['${await dateIn(buyer, 4)}'], 'train_numbers': ['G101'],
  'stations': [{'left': '北京南', 'arrive': '上海虹桥'}], 'members': ['Li Na', 'Wang Wei'], 'seats': ['商务座']}]
`)
  execFileSync(program, ['watch', 'import', source, '--folder', server.folder], { stdio: 'pipe' })

  const { page, goto, inspect, button, field } = await open()
  const card = page.getByRole('listitem').filter({ has: page.getByRole('heading', { name: 'home', exact: true }) })

  await step('names the passenger who has no ticket', async () => {
    await goto('/')
    await field(t('w.signIn.username')).fill('admin')
    await field(t('w.signIn.password')).fill(consolePassword)
    await page.keyboard.press('Enter')
    await visible(card.getByText(t('w.jobs.left', { names: 'Wang Wei' })))
  })

  await step('takes the job over, and gives it a latest arrival', async () => {
    await card.getByRole('button', { name: t('w.form.edit') }).click()
    await inspect('confirm')
    await button(t('w.jobs.action.takeOver')).click()
    await button(t('w.job.moreOptions')).click()
    await field(t('w.job.arrives_by')).fill('22:00')
    await inspect('form')
    await button(t('w.form.save')).click()
    await visible(card.getByText(t('w.jobs.arrivingBy', { time: '22:00' })))
    assert.doesNotMatch(readFileSync(join(server.folder, 'env.toml'), 'utf8'), /\[\[job]]/)
    await inspect('edited')
  })
}

// An administrator previews a file of bookings, corrects it, imports it, and finds a booking by its old reference.
import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { visible } from '../browser.mjs'

export const server = { feed: fileURLToPath(new URL('../../../demo/coach', import.meta.url)) }

const date = new Date(Date.now() + 5 * 86_400_000).toISOString().slice(0, 10)
const bookings = (seat, price) => ({
  name: 'Buchungen.csv',
  mimeType: 'text/csv',
  buffer: Buffer.from(`Buchungsnummer;Reisedatum;Linie;Von;Nach;Name;Preis;Platz;Bemerkung\nB-1;${date};L101;München;Salzburg;Jürgen Groß;19,90;3A;\nB-2;${date};L101;München;Linz;Ana Silva;${price};;\nB-3;${date};L101;München;Linz;Kim Novak;29,90;${seat};`, 'latin1'),
})

export default async function ({ open, step, t }) {
  const staff = await open({ username: 'staff' })
  const { page, button, field } = staff
  const m = (key, values) => t(`c.movingIn.${key}`, values)
  const choose = (file) => page.locator('input[type=file]').setInputFiles(file)

  await step('a template can be downloaded', async () => {
    await staff.goto('/moving-in')
    await field(m('kind')).selectOption('bookings')
    const [download] = await Promise.all([page.waitForEvent('download'), button(m('template', { format: 'Excel' })).click()])
    assert.equal(download.suggestedFilename(), 'bookings.xlsx')
  })

  await step('the preview names the bad rows, and offers no import', async () => {
    await choose(bookings('3A', '<b>free</b>'))
    const problems = page.getByRole('list', { name: m('problems') }).getByRole('listitem')
    await visible(problems.filter({ hasText: m('line', { line: 3 }) }).filter({ hasText: '<b>free</b>' }))
    await visible(problems.filter({ hasText: m('line', { line: 4 }) }).filter({ hasText: '3A' }))
    assert.equal(await button(m('run')).count(), 0)
    await staff.inspect('problems')
  })

  await step('the corrected file is imported once', async () => {
    await choose(bookings('3B', '29,90'))
    await visible(page.getByText(m('ready')))
    await visible(page.getByRole('row').filter({ hasText: 'L101' }).filter({ hasText: '3A' }).filter({ hasText: '19.90' }))
    await staff.inspect('preview')
    await button(m('run')).click()
    await visible(page.getByText(m('done')))
    await visible(page.getByRole('link', { name: m('open', { page: t('c.orders.title') }) }))
    await choose(bookings('3B', '29,90'))
    await visible(page.getByText(m('nothingNew')))
  })

  await step('the booking shows its old reference', async () => {
    const [{ order_id }] = (await staff.api('POST', '/admin/order-searches', { q: 'B-1' })).orders
    await staff.goto(`/orders/${order_id}`)
    await visible(page.getByText(t('c.orders.imported', { reference: 'B-1' })))
    await staff.inspect('booking')
  })
}

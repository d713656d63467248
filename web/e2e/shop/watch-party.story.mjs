// A watch job for two that gets its seats one at a time, on a train that is late.
import { visible } from '../browser.mjs'
import { signInToApi } from '../console/harness.mjs'
import { dateIn, findLeg, passengers, pay, refund, seeLive, sellOut } from './trips.steps.mjs'

export default async function ({ server, t, step, open }) {
  const { page, api, goto, inspect } = await open({ username: 'demo' })
  const { api: other } = await signInToApi(server.url, 'demo2')
  const { api: staff } = await signInToApi(server.url, 'staff')
  const found = await findLeg(other, { train: 'G101', days: 3, seats: 'business' })
  const last = await sellOut(other, found)
  const status = (name) => page.getByRole('article').getByRole('status').filter({ hasText: t(`watch.status.${name}`) })
  const payLatest = async () => pay(api, (await api('GET', '/watch-jobs')).watch_jobs[0])
  await api('POST', '/watch-jobs', {
    dates: [await dateIn(api, 3)], ways: [{ from: 'VNP', to: 'AOH' }], services: ['G101'], classes: ['business'], arrives_by: '22:00', passengers: passengers(2), fewest: 1,
  })

  await step('names who is left after a partial order, and shows a delay', async () => {
    await goto('/watch')
    await seeLive('partial order', () => refund(other, last, [last.tickets[0]]), status('RESERVED'))
    await seeLive('its payment', payLatest, status('PARTIAL'))
    await visible(page.getByRole('listitem').filter({ hasText: 'Wang Wei' }).getByText(t('watch.party.WAITING')))
    await seeLive('delay', () => staff('POST', `/admin/departures/${found.leg.departure_id}/delay`, { minutes: 25 }), page.getByRole('article').getByText(/G101.* 25 /))
    await inspect('partial')
  })

  await step('ends when the second has a seat', async () => {
    await seeLive('second order', () => refund(other, last, [last.tickets[1]]), status('RESERVED'))
    await seeLive('its payment', payLatest, status('TICKETED'))
    await inspect('complete')
  })
}

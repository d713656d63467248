// A full coach on a return with a change: one order of 196 tickets, through refunds, a change, a cancellation and restarts.
import { CoachCompany } from './coach-company.mjs'
import { newFolder, removeFolder } from './server.mjs'

export const title = 'groups: a full coach books a return with a change in one order'

const seats = 49

export async function drill(check) {
  const folder = newFolder('groups')
  const demo = await CoachCompany.open(check, folder)
  const { token } = await demo.must('POST', 'guest-sessions', { email: 'choir@example.org', language: 'en' }, null)
  const legs = [...await demo.connection('NUE', 'VIE', 9), ...await demo.connection('VIE', 'NUE', 12)]
  const passengers = Array.from({ length: seats }, (_, i) => ({ name: `Singer ${String.fromCharCode(65 + i / 26, 65 + (i % 26))}` }))
  const { order_id: id } = await demo.must('POST', 'orders', { legs, passengers }, token)
  const { tickets } = await demo.must('POST', `orders/${id}/payments`, { method: 'sandbox' }, token)
  demo.same('every singer has a ticket for each leg', tickets.length, 4 * seats)

  const idsOf = (...indices) => indices.map((i) => tickets[i].ticket_id)
  const withStatus = async (status) => (await demo.must('GET', `orders/${id}`, undefined, token)).tickets
    .flatMap((each, i) => (each.status === status ? [i] : []))
  const last = [1, 2, 3, 4].map((leg) => leg * seats - 1)
  await demo.must('POST', `bookings/${id}/refunds`, { ticket_ids: idsOf(...last) }, token)
  demo.same('the last singer is refunded, and nobody else', await withStatus('REFUNDED'), last)

  const later = [2 * seats + 40, 3 * seats + 40]
  const change = await demo.must('POST', `bookings/${id}/changes`, { ticket_ids: idsOf(...later), legs: await demo.connection('VIE', 'NUE', 13) }, token)
  await demo.server.stop()
  await demo.start()
  if (change.status !== 'TICKETED') await demo.must('POST', `orders/${change.order_id}/payments`, { method: 'sandbox' }, token)
  demo.same('one singer returns later, also across a restart', [await withStatus('CHANGED'), await withStatus('REFUNDED')], [later, last])

  const timeline = async () => (await demo.get(`admin/orders/${id}/timeline`)).entries ?? []
  await demo.becomes('the timeline names the refunded tickets', async () => (await timeline()).find(({ kind }) => kind === 'refunded')?.ticket_ids?.join(), idsOf(...last).join())

  await demo.must('POST', `admin/departures/${legs[3].departure_id}/cancel`, {})
  const lastLeg = async () => (await withStatus('TICKETED')).filter((i) => i >= 3 * seats).length
  await demo.becomes('a cancellation settles every ticket of the last leg', lastLeg, 0)
  demo.same('and leaves the way out', (await withStatus('TICKETED')).filter((i) => i < 2 * seats).length, 2 * (seats - 1))
  await demo.stop()
  removeFolder(folder)
}

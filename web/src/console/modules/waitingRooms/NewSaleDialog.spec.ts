import { expect, it, vi } from 'vitest'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { waitingRoomApi, type Sale } from './api'
import NewSaleDialog from './NewSaleDialog.vue'

const typed = {
  Name: ' Spring ', 'First day of travel': '2027-02-01', 'Last day of travel': '2027-02-02',
  'Queue opens': '2027-01-18T08:00', 'Sale opens': '2027-01-18T09:00', 'Queue ends': '2027-01-18T12:00',
}

async function submitted(changes: Record<string, string> = {}) {
  await signInWith('announceSale')
  const create = vi.spyOn(waitingRoomApi, 'create').mockResolvedValue({} as Sale)
  const { view, submit } = await mountPage(NewSaleDialog)
  await submit({ ...typed, ...changes })
  return { view, sent: create.mock.lastCall?.[0] }
}

it("reads times in the operator's zone, and means all trains if none is named", async () => {
  const { sent } = await submitted()
  expect(sent).toMatchObject({ name: 'Spring', opens_at: '2027-01-18T01:00:00.000Z', at_once: 100, per_minute: 600 })
  expect(sent).not.toHaveProperty('services')
})

it('takes train numbers and counts as people type them', async () => {
  const { sent } = await submitted({ Services: 'G1, g3，K9 Ｄ5、Z7', 'Admitted at the start': '５０', 'Admitted per minute': '1,200' })
  expect(sent).toMatchObject({ services: ['G1', 'G3', 'K9', 'D5', 'Z7'], at_once: 50, per_minute: 1200 })
})

it('shows errors at their fields and sends nothing', async () => {
  const { view, sent } = await submitted({ 'Queue ends': '2027-01-18T07:00', 'Admitted per minute': '1.5' })
  expect(sent).toBeUndefined()
  expect(view.text()).toMatch(/It cannot be before “Sale opens”.*Enter a whole number/)
})

import { expect, it, vi } from 'vitest'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { sampleLeg, yuan } from '@/test-samples'
import { compensationApi, type Claim } from './api'
import ClaimsPage from './ClaimsPage.vue'

it('gives a late start as the reason for a claim whose journey arrived on time', async () => {
  await signInWith('listCompensationClaims')
  const { from, to, departs_at, arrives_at } = sampleLeg()
  const money = { due: yuan(50), paid: yuan(0) }
  const departure = { station: from, booked: departs_at, actual: '2026-12-31T08:20:00+08:00', delay_minutes: 125 }
  const arrival = { station: to, booked: arrives_at, actual: arrives_at, delay_minutes: 0 }
  const claim: Claim = { order_id: 'abc', reference: 'K7QM2XPD', ...money, journeys: [{ journey_id: 'abc-1', passengers: 1, causes: ['technical'], automatic: false, measured_at: 'departure', departure, arrival, ...money }] }
  vi.spyOn(compensationApi, 'claims').mockResolvedValue({ rows: [claim] })
  const [row] = (await mountPage(ClaimsPage)).rows()
  expect(row).toContain('Left 2h 05m late (the departure counts for compensation) · Technical fault')
  expect(row).not.toContain('Arrived')
})

it('does not call a claim paid while its cash waits at a counter', async () => {
  await signInWith('listCompensationClaims')
  const claim: Claim = { order_id: 'abc', reference: 'K7QM2XPD', due: yuan(0), paid: yuan(50), journeys: [] }
  vi.spyOn(compensationApi, 'claims').mockResolvedValue({ rows: [{ ...claim, due_at_counter: yuan(30) }, { ...claim, order_id: 'def' }] })
  const [waiting, settled] = (await mountPage(ClaimsPage)).rows()
  expect(waiting).toMatch(/To pay out.*¥30\S* still to be paid out at a counter/)
  expect(waiting).not.toContain('Paid')
  expect(settled).toContain('Paid')
  expect(settled).not.toContain('counter')
})

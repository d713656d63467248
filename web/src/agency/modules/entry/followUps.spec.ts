import { expect, it } from 'vitest'
import type { TaskDetail } from '@/agency/modules/tasks/api'
import { draftFrom } from './draft'
import { followUps } from './followUps'

const search = (params: object, result: unknown): TaskDetail => ({ type: 'query_av', state: 'DONE', parts: 0, params, result }) as TaskDetail
const trips = (task: TaskDetail): unknown[] => followUps(task).map(({ order }) => draftFrom(order, 'air').segments)

it('books a train of the result between the stations where it calls', () => {
  const task = search({ from: 'BJP', to: 'SHH', date: '2027-01-05', class: 'O' }, { lines: [{ train: 'G1', from: 'VNP', to: 'AOH' }] })
  expect(followUps(task)[0]?.order.params['kind']).toBe('rail')
  expect(trips(task)).toMatchObject([[{ from: 'VNP', to: 'AOH', date: '2027-01-05', train: 'G1', class: 'O' }]])
})

it('puts a flight into the segment that it serves, and copes with any result', () => {
  const params = { kind: 'air', segments: [{ from: 'PEK', to: 'SHA' }, { from: 'SHA', to: 'PEK' }] }
  expect(trips(search(params, [null, { flight: 'CA1502', airline: '国航', from: 'SHA', to: 'PEK' }]))).toMatchObject([[{ flight: '' }, { flight: 'CA1502', airline: '' }]])
  expect(trips(search(params, 'NO FLIGHT'))).toMatchObject([params.segments])
})

it('offers no cancelled train', () => {
  const lines = [{ train: 'G1', status: 'cancelled' }, { train: 'G3', status: 'delayed' }]
  expect(followUps(search({ from: 'VNP', to: 'AOH' }, { lines })).map(({ name }) => name)).toEqual(['G3'])
})

it('leads from rail tickets to a change of each ride, and to the refund', () => {
  const ride = { from: 'VNP', to: 'AOH', class: 'O', departs_at: '2027-01-05T08:00:00+08:00' }
  const journeys = [{ ...ride, train: 'G7', names: [] }, { ...ride, train: 'G1', segment: 1, names: ['张三'] }, { ...ride, train: 'G3', segment: 2, names: ['李四'] }]
  const task = { ...search({ pnr: 'KQ7F3M' }, { status: 'TICKETED', names: ['张三', '李四'], journeys }), type: 'extract_pnr', pnr: 'KQ7F3M' } as TaskDetail
  const orders = followUps(task).map(({ order }) => order)
  expect(orders.map(({ type }) => type)).toEqual(['change_ticket', 'change_ticket', 'cancel_passenger', 'extract_ticket_no'])
  expect(orders[1]?.params).toMatchObject({ pnr: 'KQ7F3M', from: 'VNP', date: '2027-01-05', segment: 2, passengers: [{ name: '李四' }] })
})

it('offers a change that cost too much at its price', () => {
  const task = { ...search({ pnr: 'KQ7F3M', train: 'G3' }, { code: 'price_changed', price: '40.00' }), type: 'change_ticket', state: 'FAILED' } as TaskDetail
  expect(followUps(task)).toMatchObject([{ order: { type: 'change_ticket', params: { train: 'G3', maxFare: '40.00' } } }])
})

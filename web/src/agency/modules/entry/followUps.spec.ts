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

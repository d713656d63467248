import { expect, it } from 'vitest'
import type { Order } from './api'
import { draftFrom, orderOf } from './draft'
import { draftErrors, formField } from './draftErrors'

const segment = { from: 'PEK', to: 'NRT', date: '2027-01-05', flight: 'CA925', cabin: 'Y' }
const ride = { from: 'VNP', to: 'AOH', date: '2027-01-05', train: 'G1', class: 'O' }
const child = { name: 'ZHANG/MING', idType: 'PP', idNo: 'EA1234567', type: 'CHD', birthday: '2018-05-01', gender: 'M', nationality: 'CN' }
const booking: Order = { type: 'book_pnr', params: { kind: 'air', segments: [segment], passengers: [child], extra: { fare: { basis: 'YOW' } } }, priority: 1, terminals: ['1', '2'], for_each: true }

it('gives back the task that filled the form', () => {
  const orders: Order[] = [
    booking,
    { type: 'book_pnr', params: { kind: 'rail', from: 'VNP', to: 'AOH', date: '2027-01-05', train: 'G1', class: 'O', passengers: [{ name: '张三', idType: 'NI', idNo: '1' }] }, priority: 3, group: 'night' },
    { type: 'book_pnr', params: { kind: 'rail', ...ride, product: 'TRADE', promoCode: 'SPRING', passengers: [{ name: '张三', idType: 'NI', idNo: '1', type: 'SENIOR', extras: ['BIKE', 'BIKE'] }] }, priority: 3 },
    { type: 'change_ticket', params: { kind: 'rail', pnr: 'KQ7F3M', ...ride }, priority: 3 },
    { type: 'change_ticket', params: { kind: 'rail', pnr: 'KQ7F3M', ...ride, product: 'FLEX', segment: '2', passengers: [{ name: '张三' }], maxFare: '40' }, priority: 3 },
    { type: 'cancel_pnr', params: { kind: 'rail', pnr: 'KQ7F3M', refund: true }, priority: 3 },
    { type: 'authorize_pnr', params: { kind: 'air', pnr: 'KQ7F3M', office: 'SHA001' }, priority: 3 },
    { type: 'query_av', params: { kind: 'rail', from: 'VNP', to: 'AOH', date: '2027-01-05', maxFare: '600', trainTypes: 'GD' }, priority: 3 },
    { type: 'issue_ticket', params: { kind: 'rail', pnr: 'KQ7F3M', maxFare: '553', office: 'BJP001' }, priority: 3, terminals: ['7'] },
  ]
  for (const order of orders) {
    expect(draftErrors(draftFrom(order, 'rail'))).toEqual({})
    expect(orderOf(draftFrom(order, 'rail'))).toEqual(order)
  }
})

it('sends only the fields of the chosen operation, with codes in capitals', () => {
  const draft = { ...draftFrom(booking, 'air'), type: 'cancel_pnr' as const, refund: true, pnr: ' ｋｑ7f3m', extra: '', mode: 'auto' as const }
  expect(orderOf(draft)).toEqual({ type: 'cancel_pnr', params: { kind: 'air', pnr: 'KQ7F3M' }, priority: 1 })
})

it('allows one day back, for the date line', () => {
  const segments = [{ from: 'AKL', to: 'HNL', date: '2027-01-05' }, { from: 'HNL', to: 'LAX', date: '2027-01-04' }]
  expect(draftErrors(draftFrom({ type: 'query_av', params: { kind: 'air', segments } }, 'air'))).toEqual({})
})

it('finds every error at once', () => {
  const params = { segments: [segment, { from: '东京', to: 'PEK', date: '2027-01-03' }], passengers: [{ name: '张小宝', type: 'INF' }] }
  const draft = { ...draftFrom({ type: 'book_pnr', params }, 'rail'), extra: '{"id": 12345678901234567890}' }
  expect(Object.keys(draftErrors(draft))).toEqual(['segments[1].from', 'segments[1].date', 'segments[1].flight', 'passengers[0].birthday', 'extra'])
})

it("maps a refusal's field to the form's", () => {
  const draft = draftFrom(booking, 'air')
  expect(['params.train', 'task.params.segments[1].flight', 'type'].map((field) => formField(field, draft))).toEqual(['segments[0].train', 'segments[1].flight', undefined])
})

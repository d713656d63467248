import { mount, type VueWrapper } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { expect, it } from 'vitest'
import { i18n } from '@/i18n'
import { ledger } from '../../shared/ledgerMoney'
import ui from '../../i18n/zh'
import type { TaskType } from '../../shared/tasks'
import entry from '../entry/zh'
import type { TaskDetail } from './api'
import TaskResult from './TaskResult.vue'
import tasks from './zh'

ledger.currency = 'CNY'

function show(type: TaskType, result: unknown, params: object = {}): VueWrapper {
  i18n.global.mergeLocaleMessage(i18n.global.locale.value, { a: { ui, entry, tasks } })
  return mount(TaskResult, { props: { task: { type, result, params } as TaskDetail }, global: { plugins: [createPinia()], stubs: { CopyButton: true } } })
}
const textsOf = (view: VueWrapper, selector: string): string[] => view.findAll(selector).map((each) => each.text().replace(/\s/g, ''))
const flight = { flight: 'CA1501', from: 'PEK', to: 'SHA', departs: '08:30', arrives: '10:40' }

it.each<[unknown]>([
  [{ flights: [{ ...flight, cabins: [{ cabin: 'F', seats: 0 }, { cabin: 'Y', seats: 9 }] }] }],
  [[{ ...flight, cabin: 'F', seats: 0 }, { ...flight, cabin: 'Y', seats: '9' }]],
  [{ ...flight, seats: { F: 0, Y: 9 } }],
  [{ code: 0, msg: 'ok', data: { list: [{ carrier: 'CA', FLIGHT_NO: 1501, org: 'PEK', dst: 'SHA', dep: '0830', arr: 1040, classes: 'F0 Y9' }] } }],
  [JSON.stringify([{ 航班号: 'CA1501', 出发: 'PEK', 到达: 'SHA', 起飞时间: '8:30', 到达时间: '10:40:00', 舱位: { F: { left: 0 }, Y: { left: 9 } } }])],
])('shows availability %# as the same table', (result) => {
  expect(textsOf(show('query_av', result), 'td')).toEqual(['CA1501', '08:30–10:40PEK→SHA', 'F售罄Y余9'])
})

it('applies the limits of a query to trains, until all are asked for', async () => {
  const classes = [{ letter: 'M', class: 'first', free: 3, standing: 0, fare: '900.00' }, { letter: 'O', class: 'second', free: 20, standing: 0, fare: '553.00' }]
  const train = { departure_id: '1-2', line: 1, departs_at: '2027-01-05T23:00:00+08:00', arrives_at: '2027-01-06T03:28:00+08:00', classes }
  const view = show('query_av', { lines: [{ ...train, train: 'G1' }, { ...train, train: '1461' }] }, { maxFare: '553', trainTypes: 'GD' })
  expect(textsOf(view, 'td')).toEqual(['G1', '23:00–03:28+12027-01-05', '二等座余20¥553.00'])
  expect(view.text()).toContain('已隐藏 3 个')
  await view.get('button').trigger('click')
  expect(view.findAll('li')).toHaveLength(4)
})

it.each<[unknown]>([
  [{ names: ['张三'], tickets: [{ number: '999-1234567890', name: '张三' }] }],
  [{ passengers: [{ paxName: '张三', ticket_no: '999-1234567890' }], tickets: ['999-1234567890'] }],
  [{ data: { tickets: { 张三: '999-1234567890' } } }],
  [[{ passenger: '张三', tktNo: '999-1234567890' }]],
])('shows ticket %# as one card', (result) => {
  expect(textsOf(show('issue_ticket', result), 'li')).toEqual(['客票张三999-1234567890'])
})

it('tells a cancelled train from a sold-out one, and shows delays, fares and extras', () => {
  const fare = { product: 'trade', name: '代理价', name_en: 'Trade', price: '160.00', free: 2, refundable: false, changeable: true }
  const soldOut = [{ letter: 'O', free: 0, fare: '200.00', fares: [] }]
  const late = { status: 'delayed', delay_minutes: 20, expected_departs_at: '2027-01-05T08:20:00+08:00', extras: [{ code: 'bike', name: '自行车', name_en: 'Bicycle', price: '30.00' }] }
  const lines = [{ train: 'G1', status: 'on_time', classes: soldOut }, { train: 'G3', status: 'cancelled', classes: soldOut }, { train: 'G5', ...late, classes: [{ letter: 'O', free: 2, fare: '200.00', fares: [fare] }] }]
  const [first, second, third] = textsOf(show('query_av', { lines }, { maxFare: '200' }), 'tbody tr')
  expect([first, second]).toEqual(['G1二等座售罄¥200.00', 'G3已停运'])
  expect(third).toBe('G5晚点20min附加服务Bicycle¥30.00二等座余2¥160.00Trade不可退')
})

it('does not guess whose a ticket is', () => {
  expect(show('issue_ticket', { names: ['张三', '李四'], tickets: ['999-1234567890', '999-1234567891'] }).findAll('li')).toHaveLength(4)
})

it('puts codes into words, and keeps what it does not know', () => {
  const view = show('book_pnr', { PNR: 'KQ7F3M', status: 'RESERVED', total: 12, currency: 'EUR', passengers: [{ name: 'LI/NA', type: 'CHD' }], costCentre: '<b>A', constructor: true })
  expect(textsOf(view, 'dl')).toEqual(['PNR编码KQ7F3M状态已预订合计12EUR', '类型儿童', 'Costcentre<b>AConstructor是'])
})

it.each<[unknown]>([['{kept'], [[null, 1, ['kept']]], [{ pnr: { code: 'kept' }, tickets: 2 }], [{ flights: [flight, 'kept'] }], [[{ ...flight, cabins: [null, 'kept'] }]], [{ a: { b: { c: { d: { e: 'kept' } } } } }]])(
  'loses nothing of %j', (result) => expect(show('query_av', result).text()).toContain('kept'),
)

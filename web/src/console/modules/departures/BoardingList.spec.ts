import { mount, RouterLinkStub } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { expect, it } from 'vitest'
import { routerKey } from 'vue-router'
import type { ChartTicket } from './api'
import BoardingList from './BoardingList.vue'
import { chartTicket, sampleChart } from './sampleChart'

const names = new Map([['1B1-1', { ticket_id: '1B1-1', name: 'José Núñez', document_number: 'E1****01' }]])
const shown = (tickets: ChartTicket[]) =>
  mount(BoardingList, {
    props: { chart: sampleChart({ tickets }), names },
    global: { plugins: [createPinia()], provide: { [routerKey]: {} }, stubs: { RouterLink: RouterLinkStub } },
  })

it('shows who may board, and who has, and finds a name as it is typed', async () => {
  const view = shown([
    chartTicket('1A', 0, 3, { status: 'checked_in' }), chartTicket('1B', 1, 2), chartTicket('1C', 0, 3, { status: 'held' }), chartTicket('', 0, 3, { place: 'standing', coach: '' }),
  ])
  const rows = () => view.findAll('tbody tr').map((row) => row.text())
  expect(view.text()).toContain('1 of 3 checked in')
  expect(rows()).toEqual([expect.stringMatching(/Coach 02, 1A.*Checked in/), expect.stringMatching(/1B.*Sold/), expect.stringContaining('Standing')])
  await view.get('input').setValue('jose nunez')
  expect(rows()).toEqual([expect.stringContaining('José Núñez')])
})

it('names the operator’s passenger types, and has a column of extras only if there are any', () => {
  const bicycle = { code: 'bicycle', name: '自行车', name_en: 'Bicycle', category: 'bicycle', price: { amount: 900, currency: 'EUR' } } as const
  const senior = { passenger_type: 'senior', passenger_type_name: { code: 'senior', name: '长者', name_en: 'Senior' }, extras: [bicycle, bicycle] }
  expect(shown([chartTicket('1A', 0, 3, senior)]).get('tbody').text()).toMatch(/Senior.*2 × Bicycle/)
  expect(shown([chartTicket('1A', 0, 3)]).text()).not.toContain('Extras')
})

it('says so when there is nobody', () => {
  expect(shown([]).text()).toContain('No tickets are sold')
})

import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import DateField from './DateField.vue'

it('closes when the day that is chosen already is chosen again', async () => {
  const field = mount(DateField, {
    props: { label: 'Date', first: '2026-12-18', last: '2027-01-01', today: '2026-12-18', modelValue: '2026-12-18' },
  })
  await field.get('button').trigger('click')
  await field.get('[data-day="2026-12-18"]').trigger('click')
  expect(field.find('[role=dialog]').exists()).toBe(false)
  await field.get('button').trigger('click')
  await field.get('[data-day="2026-12-19"]').trigger('click')
  expect(field.emitted('update:modelValue')).toEqual([['2026-12-19']])
})

it('pages through a long presale, and marks the cheapest day', async () => {
  const fare = (date: string, amount: number) => [date, { date, status: 'available', price: { amount, currency: 'EUR' } }] as const
  const fares = new Map([fare('2026-12-18', 12_990), fare('2026-12-19', 1990)])
  const field = mount(DateField, { props: { label: 'Date', first: '2026-12-18', last: '2027-06-01', today: '2026-12-18', modelValue: '2026-12-18', fares } })
  await field.get('button').trigger('click')
  expect(field.get('[data-day="2026-12-18"] [data-fare]').text()).toBe('€130, from €129.90')
  expect(field.get('[data-day="2026-12-19"] [data-fare]').text()).toBe('€19.90, from €19.90, Cheapest')
  await field.get('[data-day="2026-12-18"]').trigger('keydown', { key: 'PageDown' })
  expect(field.findAll('[tabindex="0"]').map((day) => day.attributes('data-day'))).toEqual(['2027-01-22'])
  expect(field.emitted('show')).toEqual([[{ first: '2026-12-18', last: '2027-01-17' }], [{ first: '2027-01-18', last: '2027-02-21' }]])
})

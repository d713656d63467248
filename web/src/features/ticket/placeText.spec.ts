import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { sampleTicket } from '@/test-samples'
import { usePlaceText } from './placeText'

it.each([
  ['rail', '1', 'Coach 1, 3A'],
  ['bus', '01', 'Seat 3A'],
  ['bus', '2', 'Vehicle 2, 3A'],
  ['ferry', '1', 'Seat 3A'],
] as const)('names a %s seat in coach %s', (mode, coach, expected) => {
  const view = mount({
    setup() {
      const placeText = usePlaceText()
      return () => placeText(sampleTicket(1, { mode, coach, seat: '3A' }))
    },
  })
  expect(view.text()).toBe(expected)
})

import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { sampleLeg } from '@/test-samples'
import ChangeNote from './ChangeNote.vue'

const at = (time: string): string => `2026-12-31T${time}:00+08:00`

it.each([['12:05', '(25 min)'], ['12:45', 'No connection']])('times a change by an arrival expected at %s', (arrival, text) => {
  const after = sampleLeg({ departs_at: at('12:30'), expected_departs_at: at('12:30') })
  expect(mount(ChangeNote, { props: { before: sampleLeg({ expected_arrives_at: at(arrival) }), after, stayOnBoard: false } }).text()).toContain(text)
})

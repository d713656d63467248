import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it } from 'vitest'
import type { NewPassenger, Settings } from '@/api/types'
import { useSettingsStore } from '@/stores/settings'
import { passengerErrors, passengerField } from './passengerRules'

const li: NewPassenger = { name: '李华', document_type: 'resident_id', document_number: '11010519491231002X', type: 'adult' }

beforeEach(() => void setActivePinia(createPinia()))

it('takes namesakes without documents where those are optional, but no such student', () => {
  useSettingsStore().settings = { documents_required: false } as Settings
  const nameOnly = { ...li, document_number: ' ' }
  expect(passengerErrors([nameOnly, nameOnly, { ...nameOnly, type: 'student' }, { ...li, document_number: '1' }])).toEqual([
    {}, {}, { document_number: 'numberMissing' }, { document_number: 'numberResident' },
  ])
})

it('finds nothing wrong with good passengers', () => {
  const passport: NewPassenger = { name: 'Ann', document_type: 'passport', document_number: ' e1234567 ', type: 'child' }
  expect(passengerErrors([li, passport])).toEqual([{}, {}])
})

it('names what is missing', () => {
  expect(passengerErrors([{ ...li, name: ' ', document_number: '' }])).toEqual([
    { name: 'nameMissing', document_number: 'numberMissing' },
  ])
})

it('checks a number by its document', () => {
  expect(passengerErrors([{ ...li, document_type: 'foreigner_residence' }])[0]?.document_number).toBe('numberForeigner')
  expect(passengerErrors([{ ...li, document_number: '110105194912310021' }])[0]?.document_number).toBe('numberResident')
  expect(passengerErrors([{ ...li, document_type: 'hk_macau_permit', document_number: 'X12345678' }])[0]?.document_number).toBe('numberHkMacau')
  expect(passengerErrors([{ ...li, document_type: 'hk_macau_permit', document_number: 'h12345678' }])).toEqual([{}])
})

it.each(['１１０１０５１９４９１２３１００２ｘ', '110105 19491231 002X', '110105-19491231-002×', '١١٠١٠٥19491231002Ⅹ'])('takes %s as the same document', (typed) => {
  expect(passengerErrors([li, { ...li, document_number: typed }])).toEqual([{}, { document_number: 'numberDuplicate' }])
})

it('wants a visible name of at most 64 characters', () => {
  const error = (name: string) => passengerErrors([{ ...li, name }])[0]?.name
  expect(error('\u200b\u3164')).toBe('nameMissing')
  expect(error('𠀀'.repeat(65))).toBe('nameTooLong')
  expect(error('𠀀'.repeat(64))).toBeUndefined()
  expect(error('علی\u200cرضا')).toBeUndefined()
})

it('takes a document only once', () => {
  expect(passengerErrors([li, { ...li, document_number: '11010519491231002x' }])).toEqual([
    {}, { document_number: 'numberDuplicate' },
  ])
})

it('reads the field a problem names', () => {
  expect(passengerField('passengers[1].document_number')).toEqual({ index: 1, name: 'document_number' })
  expect(passengerField('legs[0].seats')).toBeUndefined()
  expect(passengerField(undefined)).toBeUndefined()
})

it('takes one lap infant for each adult', () => {
  const infant: NewPassenger = { ...li, type: 'child', on_lap: true }
  expect(passengerErrors([infant, li, infant]).map(({ type }) => type)).toEqual([undefined, undefined, 'lapNeedsAdult'])
})

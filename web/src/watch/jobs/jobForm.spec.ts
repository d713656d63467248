import { expect, it } from 'vitest'
import { asPlace } from '@/features/station/wholeCity'
import { freeName, nameProblem } from '../names'
import type { Job, JobSettings } from '../types'
import { formOf, newRoute, problemsOf, settingsOf } from './jobForm'

const station = (code: string) => asPlace({ code, name: code, name_en: code, kind: 'station' })
const newForm = () => ({ ...formOf(undefined, '2026-12-24', station), routes: [newRoute(station('北京'), station('上海'))], people: [{ name: '张三' }] })

it('keeps every setting of a job that is opened and saved', () => {
  const wish: JobSettings = {
    name: 'home', ways: [{ from: '北京站', to: 'SHH' }], dates: ['2026-12-25', '2026-12-24'], classes: ['二等卧'],
    people: ['张三', { name: '王五', ticket: 'child', document_end: '11' }], accounts: ['mum'], seats: ['window', 'window'],
    trains: ['G1', 'D*'], not_trains: ['G7'], leaves_from: '22:00', leaves_until: '02:00', arrives_by: '09:00', minutes_max: 400, price_max: 553.5, fewest: 1,
    begins: '2026-12-10T09:00:00+08:00', group: 'new year',
    only_these_stations: true, waitlist: true, changes: true, longer: true, only_tell: true, dry: true,
  }
  const job = { wish, classes: [{ zh: '二等卧', en: 'second sleeper' }] } as Job
  expect(settingsOf(formOf(job, '', station), 'home')).toEqual({ ...wish, classes: ['second_sleeper'], begins: '2026-12-10T09:00' })
})

it('reads full-width input and leaves out what is empty', () => {
  const form = { ...newForm(), dates: ['2026-12-24', '2026-12-24'], trains: 'Ｇ１，g3、 D*', price_max: '６００', fewest: '2' }
  expect(settingsOf(form, 'x')).toEqual({
    name: 'x', ways: [{ from: '北京', to: '上海' }], dates: ['2026-12-24'], classes: ['second'], people: ['张三'], trains: ['G1', 'g3', 'D*'], price_max: 600,
  })
})

it('names the fields that are wrong, so that no limit is dropped silently', () => {
  expect(problemsOf(newForm())).toEqual({})
  const wrong = { ...newForm(), routes: [newRoute(station('北京'), station('北京'))], people: [], classes: [], minutes_max: '1.5', price_max: '600元' }
  expect(Object.keys(problemsOf(wrong))).toEqual(['routes', 'people', 'classes', 'minutes_max', 'price_max'])
  expect(problemsOf({ ...newForm(), people: [], flags: { ...wrong.flags, only_tell: true } })).toEqual({})
})

it('suggests only names that pass its own check', () => {
  const taken = [{ name: 'Feishu   Lark' }]
  for (const suggestion of ['Feishu / Lark', '.x', 'x'.repeat(50)]) expect(nameProblem(freeName(suggestion, taken), taken)).toBeUndefined()
})

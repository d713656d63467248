import { describe, expect, it } from 'vitest'
import type { Entity } from '../../catalog/types'
import { setsNaming, termsEdits, termsOf, unusedSetEdits, type Terms } from './terms'

const today = '2027-03-10'
const saver = { code: 'saver', name: 'Saver' }
const refund = { last_moment: '24h', tiers: [{ at_least: '0h', percent: 20 }] }
const set = (more: Partial<Entity<'rule-sets'>> = {}): Entity<'rule-sets'> => ({ id: 10, key: '10', etag: 'e', edit: null, name: 'Saver', valid_from: '2027-01-01', products: ['saver'], refund, ...more })
const read = (...all: Entity<'rule-sets'>[]) => termsOf(setsNaming('saver', all, today), today)
const free: Terms = { source: 'own', refund: { choice: 'free', percent: 20 }, change: { choice: 'never' } }

describe('the terms of a product', () => {
  it('are read as choices, and saving them again edits nothing', () => {
    expect(read(set())).toEqual({ source: 'own', refund: { choice: 'fee', percent: 20, hours: 24 }, change: { choice: 'never' } })
    expect(termsEdits(read(set()), saver, [set()], today)).toEqual([])
    expect(read(set({ valid_until: today })).source).toBe('general')
  })

  it.each([{ kinds: ['G'] }, { products: ['saver', 'flex'] }, { refund: { ...refund, minimum: 200 } }, { valid_from: '2027-04-01' }])('leave a set with %o to the rule editor', (more) => {
    expect(read(set(more)).source).toBe('detailed')
    expect(termsEdits(read(set(more)), saver, [set(more)], today)).toEqual([])
  })

  it('change a set of the draft, and replace one that has been in force', () => {
    const value = { name: 'Saver', valid_from: today, products: ['saver'], refund: { tiers: [{ at_least: '0h', percent: 0 }] } }
    expect(termsEdits(free, saver, [set()], today)).toEqual([{ collection: 'rule-sets', key: '10', etag: 'e', value }])
    expect(termsEdits(free, saver, [set({ locked: true })], today)).toEqual([{ collection: 'rule-sets', key: '11', value }])
  })

  it('start with the stations and the number of changes of the general rules, and then keep their own', () => {
    const stations = { boarding_station: 'free', destination: 'free', destination_at_least: '48h' } as const
    const general = set({ id: 2, products: undefined, change: { ...stations, tiers: [{ percent: 15 }], times: 'once' } })
    const local = set({ id: 1, products: undefined, stations: ['XJA'], change: {} })
    const own = set({ change: { ...stations, tiers: [{ base: 'old', percent: 0 }], times: 'once' } })
    expect(termsEdits({ ...free, change: { choice: 'free' } }, saver, [local, general], today)).toMatchObject([{ value: { change: own.change } }])
    expect(read(own).source).toBe('own')
    expect(termsEdits(read(own), saver, [own, { ...general, change: {} }], today)).toEqual([])
  })

  it('end or delete its sets for the general rules, and keep those in force when it is deleted', () => {
    const all = [set({ locked: true, position: 1 }), set({ id: 11, key: '11', position: 0 })]
    expect(termsEdits({ ...free, source: 'general' }, saver, all, today)).toMatchObject([{ key: '11', value: null }, { key: '10', value: { valid_until: '2027-03-09' } }])
    expect(unusedSetEdits('saver', all)).toMatchObject([{ key: '11', value: null }])
  })
})

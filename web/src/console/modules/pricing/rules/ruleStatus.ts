import type { RuleSet } from '../types'

export type RuleStatus = 'current' | 'upcoming' | 'replaced' | 'ended'

const conditionsOf = ({ kinds = [], numbers = [], stations = [], pairs = [], channel = '', products = [] }: Partial<RuleSet>) => JSON.stringify([kinds, numbers, stations, pairs, channel, products])
const covers = (set: RuleSet, day: string) => set.valid_from <= day && day <= (set.valid_until ?? day)

// The first set that fits a sale applies, so a set is replaced by an earlier one with the same conditions.
export function statusOf(set: RuleSet, all: RuleSet[], today: string): RuleStatus {
  if (!covers(set, today)) return set.valid_from > today ? 'upcoming' : 'ended'
  const goesFirst = (other: RuleSet) => (other.position ?? 0) < (set.position ?? 0) && covers(other, today) && conditionsOf(other) === conditionsOf(set)
  return all.some(goesFirst) ? 'replaced' : 'current'
}

// The set for the sales that no other set's conditions fit.
export const generalSet = (all: RuleSet[], today: string) => all.find((set) => conditionsOf(set) === conditionsOf({}) && statusOf(set, all, today) === 'current')

// Ids below 10 are left to the built-in rules.
export const nextRuleId = (all: RuleSet[]) => Math.max(9, ...all.map(({ id }) => Number(id))) + 1

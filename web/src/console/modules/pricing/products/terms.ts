import { addDays } from '@/i18n/format'
import type { Edit, Entity } from '../../catalog/types'
import { leadMinutes } from '../rules/leadTime'
import { generalSet, nextRuleId } from '../rules/ruleStatus'
import type { ChangeRules, RuleSet } from '../types'

// The refund and change terms of one product as simple choices, and the rule sets that hold them.

type StoredSet = Entity<'rule-sets'>

export interface Term {
  choice: 'never' | 'free' | 'fee'
  percent?: number
  // The deadline before departure.
  hours?: number
}

export interface Terms {
  // `general`: no set names the product. `detailed`: its sets say more than the choices can.
  source: 'general' | 'own' | 'detailed'
  refund: Term
  change: Term
}

// A set that ends today has been given up, though one that began today cannot end sooner.
export const setsNaming = (code: string | undefined, all: StoredSet[], today: string) =>
  all.filter((set) => set.products?.some((each) => each === code) && (set.valid_until === undefined || set.valid_until > today)).sort((a, b) => (a.position ?? 0) - (b.position ?? 0))

const feeOf = ({ choice, percent = 0 }: Term) => (choice === 'fee' ? percent : 0)
const deadlineOf = ({ hours }: Term) => (hours ? `${hours}h` : undefined)

const allowedChanges = (set: RuleSet | undefined) => (set?.change?.times === 'never' ? undefined : set?.change)

// The choices state the fees and deadlines in full. The stations and the number of changes come from `base`.
function rulesOf({ refund, change }: Pick<Terms, 'refund' | 'change'>, base: ChangeRules = { times: 'any' }): Pick<RuleSet, 'refund' | 'change'> {
  const { boarding_station, destination, destination_at_least, times } = base
  return {
    refund: refund.choice === 'never' ? undefined : { last_moment: deadlineOf(refund), tiers: [{ at_least: '0h', percent: feeOf(refund) }] },
    change: change.choice === 'never' ? undefined : { boarding_station, destination, destination_at_least, last_moment: deadlineOf(change), tiers: [{ base: 'old', percent: feeOf(change) }], times },
  }
}

function termOf(rules: RuleSet['refund'] | RuleSet['change']): Term {
  if (!rules) return { choice: 'never' }
  const percent = rules.tiers?.[0]?.percent ?? 0
  return { choice: percent ? 'fee' : 'free', percent: percent || undefined, hours: Math.floor(leadMinutes(rules.last_moment) / 60) || undefined }
}

// The server sorts the keys of what it returns, and rulesOf writes them sorted.
const rulesText = ({ refund, change }: Pick<RuleSet, 'refund' | 'change'>) => JSON.stringify([refund, change])

const isForOneProduct = (set: RuleSet, today: string) =>
  set.products?.length === 1 && set.valid_from <= today && !set.valid_until && !set.channel && [set.kinds, set.numbers, set.stations, set.pairs].every((list) => !list?.length)

// `sets` are those of setsNaming.
export function termsOf(sets: StoredSet[], today: string): Terms {
  const [first] = sets
  if (!first) return { source: 'general', refund: { choice: 'free' }, change: { choice: 'free' } }
  const terms = { refund: termOf(first.refund), change: termOf(first.change) }
  const isSimple = sets.every((set) => isForOneProduct(set, today)) && rulesText(rulesOf(terms, allowedChanges(first))) === rulesText(first)
  return { source: isSimple ? 'own' : 'detailed', ...terms }
}

const deletion = ({ key, etag }: StoredSet): Edit => ({ collection: 'rule-sets', key, etag, value: null })

// The sets that only this product needs. Those that have been in force stay with their tickets.
export const unusedSetEdits = (code: string, all: StoredSet[]): Edit[] => all.filter((set) => !set.locked && set.products?.join() === code).map(deletion)

// A set that has been in force cannot change, so a new one goes before it.
export function termsEdits(terms: Terms, product: { code: string; name: string }, all: StoredSet[], today: string): Edit[] {
  const sets = setsNaming(product.code, all, today)
  if (terms.source === 'detailed') return []
  if (terms.source === 'general') {
    const end = (set: StoredSet) => (set.valid_from < today ? addDays(today, -1) : set.valid_from)
    return sets.map((set) => (set.locked ? { collection: 'rule-sets', key: set.key, etag: set.etag, value: { ...set, valid_until: end(set) } } : deletion(set)))
  }
  const [first] = sets
  const rules = rulesOf(terms, allowedChanges(first) ?? allowedChanges(generalSet(all, today)))
  if (first && rulesText(first) === rulesText(rules)) return []
  const replaced = first?.locked ? undefined : first
  const value = { name: product.name, valid_from: today, products: [product.code], ...rules }
  return [{ collection: 'rule-sets', key: replaced?.key ?? String(nextRuleId(all)), etag: replaced?.etag, value }]
}

// A search's party as the API's list of passengers, and the way back from a refusal to the form's field.
import type { Problem } from '@/api/problem'
import type { Product, Schemas } from '@/api/types'
import { spreadExtras } from '@/features/product/extraChoice'
import { countOf, lapsOf, seatsOf, type SearchParty } from './party'

type Member = Schemas['PartyMember']

export type PartyField = 'party' | 'infants' | 'pass' | 'promo' | `age ${number}` | `type ${string}` | `extra ${string}`

// Adults, further types, children, and last lap infants. The server chooses a child's type by its age.
export function membersOf(party: SearchParty, products: readonly Product[]): Member[] {
  const { adults, others = [], childAges, infants, extras = [], pass } = party
  const seated: Member[] = [...[...Array<string>(adults).fill('adult'), ...others].map((type) => ({ type })), ...childAges.map((age) => ({ age }))]
  const typeOf = ({ type = 'child' }: Member): string => type
  if (pass) {
    const holder = Math.max(seated.map(typeOf).indexOf(pass.holderType), 0)
    seated[holder] = { ...seated[holder], type: pass.holderType, pass_id: pass.id }
  }
  const given = spreadExtras(seated.map(typeOf), extras.map((code) => products.find((each) => each.code === code) ?? { code, passenger_types: [] }))
  const withExtras = (member: Member, codes: string[]): Member =>
    codes.length ? { ...member, extras: [...new Set(codes)].map((code) => ({ code, quantity: countOf(codes, code) })) } : member
  return [...seated.map((member, index) => withExtras(member, given[index]!)), ...Array<Member>(infants).fill({ type: 'child', on_lap: true })]
}

export function refusedField({ field = '' }: Problem, party: SearchParty, products: readonly Product[]): PartyField {
  if (field === 'promo_code') return 'promo'
  const [, position, part, extra] = /^passengers\[(\d+)\]\.?(\w*)(?:\[(\d+)\])?/.exec(field) ?? []
  if (!position) return 'party'
  if (part === 'pass_id') return 'pass'
  const index = Number(position)
  if (part === 'extras') {
    // The server may name only the list, which says which extra it is if there is one.
    const extras = membersOf(party, products)[index]?.extras ?? []
    const code = extra || extras.length === 1 ? extras[Number(extra ?? 0)]?.code : undefined
    return code ? `extra ${code}` : 'party'
  }
  if (index >= seatsOf(party)) return 'infants'
  if (index >= lapsOf(party)) return `age ${index - lapsOf(party)}`
  return index < party.adults ? 'party' : `type ${party.others?.[index - party.adults]}`
}

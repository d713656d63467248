import { computed, watch, type ComputedRef } from 'vue'
import { api } from '@/api/endpoints'
import type { Problem } from '@/api/problem'
import { useLoad } from '@/composables/useLoad'
import { lapInfant } from '@/features/passenger/passengerKind'
import { useProductStore } from '@/features/product/productStore'
import type { SearchedParty } from '@/stores/draft'
import { useSettingsStore } from '@/stores/settings'
import { legsMaxOf, noAge, type SearchParty } from './party'
import { membersOf } from './partyMembers'

export interface CheckedParty extends SearchedParty {
  // For the parameter `party`. One adult has none, and is shown prices instead of totals.
  text?: string
  // For the totals of both directions together, where it differs.
  roundTripText?: string
}

interface PartyCheck {
  // Undefined until the server has accepted the present party.
  checked: ComputedRef<CheckedParty | undefined>
  problem: ComputedRef<Problem | undefined>
  check: () => Promise<void>
}

// The results start from the form's answer, and Back from the one before, while the party is checked again.
let latest: { key: string; checked: CheckedParty } | undefined

function onlyAdults({ adults, childAges, infants, others, extras, pass, promoCode }: SearchParty): CheckedParty | undefined {
  if (childAges.length || infants || others?.length || extras?.length || pass || promoCode) return undefined
  const kinds = Array<string>(adults).fill('adult')
  return { kinds, text: adults > 1 ? kinds.join() : undefined }
}

const keyOf = ({ adults, childAges, infants, others = [], extras = [], pass, promoCode = '' }: SearchParty, isReturn: boolean): string =>
  JSON.stringify([adults, childAges, infants, others, extras, pass, promoCode, isReturn && promoCode !== ''])

const tooManyForReturn: Problem = { code: 'too_many_for_return', status: 422, text: undefined, field: 'passengers' }

// A party as the server would sell it. Adults alone need no request.
export function useCheckedParty(source: () => SearchParty | undefined, isReturn: () => boolean): PartyCheck {
  const store = useSettingsStore()
  const key = computed(() => {
    const party = source()
    return party && keyOf(party, isReturn())
  })
  const { data, problem: refusal, load: check } = useLoad(async (signal) => {
    const [party, requested] = [source(), key.value]
    if (!party || !requested || onlyAdults(party) || party.childAges.includes(noAge)) return undefined
    // A code's amount and minimum are for the whole order, so the total of one direction goes without it.
    const isCodeLeftOut = isReturn() && Boolean(party.promoCode)
    const catalog = useProductStore()
    if (party.extras?.length && !catalog.catalog) await catalog.load()
    const members = membersOf(party, catalog.products)
    const withCode = await api.describeParty({ passengers: members, promo_code: party.promoCode || undefined }, signal)
    const { party: text, passengers } = isCodeLeftOut ? await api.describeParty({ passengers: members }, signal) : withCode
    const kinds = passengers.map(({ type, on_lap }) => (on_lap ? lapInfant : type))
    const extras = members.map((member) => Object.fromEntries(member.extras?.map(({ code, quantity = 1 }) => [code, quantity]) ?? []))
    return (latest = { key: requested, checked: { text, roundTripText: withCode.party, kinds, extras, passId: party.pass?.id, promoCode: party.promoCode } })
  })
  watch(key, check, { immediate: true })

  const problem = computed(() => {
    const party = source()
    return party && store.settings && isReturn() && legsMaxOf(party, store.settings) < 2 ? tooManyForReturn : refusal.value
  })
  const checked = computed(() => {
    const party = source()
    if (!party || problem.value) return undefined
    return onlyAdults(party) ?? [data.value, latest].find((each) => each?.key === key.value)?.checked
  })
  return { checked, problem, check }
}

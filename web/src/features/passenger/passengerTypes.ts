// The passenger types that the operator sells to, and their names.
import type { Schemas, Ticket } from '@/api/types'
import { nameOf, productText as pt } from '@/features/product/productText'
import { i18n } from '@/i18n'
import { useSettingsStore } from '@/stores/settings'
import { lapInfant, type PassengerKind } from './passengerKind'
import { passengerTypes, typeOffer } from './passengerRules'

export const typesOnSale = (): readonly string[] => useSettingsStore().settings?.passenger_types?.map(({ code }) => code) ?? passengerTypes

// Whether the operator has defined types. The four built-in ones need no hints.
export const hasOwnTypes = (): boolean => {
  const types = useSettingsStore().settings?.passenger_types
  return types !== undefined && (types.length !== passengerTypes.length || types.some(({ code, proof }) => proof || !passengerTypes.includes(code)))
}

function builtInName(kind: PassengerKind): string {
  if (kind === lapInfant) return i18n.global.t('passenger.types.infant')
  return passengerTypes.includes(kind) ? i18n.global.t(`passenger.types.${kind}`) : kind
}

export function typeName(kind: PassengerKind): string {
  const offer = typeOffer(kind)
  return offer ? nameOf(offer) : builtInName(kind)
}

// A ticket keeps the name that its type had when it was sold.
export function ticketTypeName({ place, passenger, passenger_type_name }: Pick<Ticket, 'place' | 'passenger' | 'passenger_type_name'>): string {
  if (place === 'lap') return builtInName(lapInfant)
  return passenger_type_name ? nameOf(passenger_type_name) : builtInName(passenger.type)
}

function agesText({ age_min: min, age_max: max }: Schemas['PassengerTypeOffer']): string {
  if (max === undefined) return min ? pt('type.agesFrom', { min }) : ''
  return min ? pt('type.ages', { min, max }) : pt('type.agesUpTo', { max })
}

// Who may have the type, and what they must carry.
export function typeHint(kind: PassengerKind): string | undefined {
  const offer = typeOffer(kind)
  if (!offer || !hasOwnTypes()) return undefined
  const proof = nameOf({ name: offer.proof ?? '', name_en: offer.proof_en ?? '' })
  const parts = [agesText(offer), proof && pt('type.proof', { proof }), offer.needs_companion && pt('type.companion'), offer.trips_per_year && pt('type.trips', { count: offer.trips_per_year })]
  return parts.filter(Boolean).join(' · ') || undefined
}

import type { Body, Query, Result } from '@/api/contract'
import type { Schemas } from '@/api/types'

// The types of the catalog's drafts and versions.

export type Draft = Schemas['Draft']
export type DraftChange = Schemas['DraftChange']
export type Version = Schemas['CatalogVersion']
export type Activation = Schemas['CatalogActivation']
export type Difference = Schemas['CatalogDifference']
export type Impact = Schemas['CatalogImpact']
export type ConflictPolicy = Schemas['ConflictPolicy']
export type ImportRisk = Schemas['ImportRisk']
export type Unsellable = Schemas['Unsellable']
export type ImportReport = Schemas['ImportReport']
export type Diagram = Schemas['CatalogDiagram']
export type StationMatch = Schemas['StationMatch']
export type Stop = Schemas['DraftStop']
export type Days = Schemas['DraftCalendar']

type TomlDocument = Record<string, unknown>

// What an entity of each collection holds.
export interface Values {
  network: Schemas['DraftNetwork']
  stations: Schemas['DraftStation']
  'transfer-times': Schemas['DraftTransferTime']
  'sale-times': Schemas['DraftSaleTime']
  classes: Schemas['DraftClass']
  'coach-layouts': Schemas['DraftCoachLayout']
  formations: Schemas['DraftFormation']
  'formation-rules': Schemas['DraftFormationRules']
  calendars: Days
  services: Schemas['DraftService']
  departures: Schemas['DraftDeparture']
  'fare-settings': Schemas['DraftFareSettings']
  fares: Schemas['DraftFare']
  rates: Schemas['DraftRate']
  discounts: Schemas['DraftDiscount']
  areas: Schemas['DraftArea']
  'area-fares': Schemas['DraftAreaFare']
  'conditional-fares': Schemas['DraftConditionalFare']
  bands: Schemas['DraftBands']
  festivals: Schemas['DraftFestival']
  'fare-rules': Schemas['DraftFareRules']
  'rule-sets': Schemas['DraftRuleSet']
  quotas: Schemas['DraftQuotas']
  'passenger-types': Schemas['DraftPassengerType']
  products: Schemas['DraftProduct']
  'product-order': Schemas['DraftProductOrder']
  'order-discounts': Schemas['DraftOrderDiscounts']
  carriers: Schemas['DraftCarrier']
  lines: Schemas['DraftLine']
  'fare-periods': Schemas['DraftFarePeriod']
  'own-changes': Schemas['DraftOwnChange']
  'invoice-terms': TomlDocument
  'selling-settings': TomlDocument
}

export type Mode = Schemas['TransportMode']
export type Collection = keyof Values
export type EditKind = DraftChange['edit']
export type Entity<C extends Collection> = Values[C] & { key: string; etag: string; edit: EditKind | null; station_names?: Record<string, string> }

export interface Page<Item> {
  items: Item[]
  total: number
  next_cursor: string | null
}

export type ListQuery = Query<'/admin/catalog/drafts/{draft}/{collection}'>

// One edit of a batch. A null value deletes. An entity that exists needs the `etag` it was read with.
export type Edit = { [C in Collection]: { collection: C; key?: string; value: Values[C] | null; etag?: string } }[Collection]

// What a review was based on. An activation is refused if either has changed.
export type Reviewed = Pick<Result<'/admin/catalog/drafts/{draft}/impact'>, 'revision' | 'parent'>

export type ActivationOptions = Pick<Body<'/admin/catalog/drafts/{draft}/activation'>, 'on_conflict' | 'accept' | 'comment'>

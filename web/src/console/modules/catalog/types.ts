import type { components } from '@/api/schema'

// The types of the catalog's drafts and versions.

type Schemas = components['schemas']

export type Draft = Schemas['Draft']
export type DraftChange = Schemas['DraftChange']
export type Version = Schemas['CatalogVersion']
export type Activation = Schemas['CatalogActivation']
export type Difference = Schemas['CatalogDifference']
export type Impact = Schemas['CatalogImpact']
export type CatalogProblem = Schemas['CatalogProblem']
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
  bands: Schemas['DraftBands']
  festivals: Schemas['DraftFestival']
  'fare-rules': Schemas['DraftFareRules']
  'rule-sets': Schemas['DraftRuleSet']
  quotas: Schemas['DraftQuotas']
  'invoice-terms': TomlDocument
  'selling-settings': TomlDocument
}

export type Collection = keyof Values
export type EditKind = DraftChange['edit']
export type Entity<C extends Collection> = Values[C] & { key: string; etag: string; edit: EditKind | null; station_names?: Record<string, string> }

export interface Page<Item> {
  items: Item[]
  total: number
  next_cursor: string | null
}

export type ListQuery = {
  q?: string
  // A field such as `name`, or `-name` for descending order.
  sort?: string
  // `field:value`, such as `stops.station:LIS`.
  where?: string
  // Only what the draft has edited.
  edited?: 'true'
  limit?: number
  offset?: number
  cursor?: string
}

// One edit of a batch. A null value deletes. An entity that exists needs the `etag` it was read with.
export type Edit = { [C in Collection]: { collection: C; key?: string; value: Values[C] | null; etag?: string } }[Collection]

// What a review was based on. An activation is refused if either has changed.
export interface Reviewed {
  revision: number
  parent: number
}

export interface ActivationOptions {
  on_conflict?: ConflictPolicy
  accept?: ImportRisk['kind'][]
  comment?: string
}

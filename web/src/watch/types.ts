// The JSON of the watch console's routes, as far as the page uses it.
import type { Locale } from '@/i18n'

export type Localized = Record<Locale, string>

export interface ServerInfo {
  host: string
  today: string
  last_on_sale: string | null
}

export interface Host {
  address: string
  state: 'healthy' | 'failing' | 'unmeasured'
  in_use: boolean
  latency_ms: number | null
  requests: number
  failures: number
  error: Localized | null
  retry_at: string | null
}

export interface WatchNode {
  name: string
  state: 'active' | 'standby' | 'offline'
  is_self: boolean
  seen_at: string
  has_valid_settings: boolean
  reaches_hosts: boolean
  conflicts: string[]
}

export interface LogLine {
  id: number
  at: string
  // The name of a job or an account.
  about: string
  step: string
  // Begins with a code in brackets, if it has one.
  text?: string
  message: Localized
}

export type Ticket = 'adult' | 'child' | 'student'

export interface Person {
  name: string
  ticket?: Ticket
  document_end?: string
}

export const jobFlags = ['only_these_stations', 'waitlist', 'changes', 'longer', 'only_tell', 'dry'] as const
export type JobFlag = (typeof jobFlags)[number]

// The keys of a [[job]] table.
export interface JobSettings extends Partial<Record<JobFlag, boolean>> {
  name: string
  ways: { from: string; to: string }[]
  dates: string[]
  classes: string[]
  people?: (string | Person)[]
  accounts?: string[]
  seats?: string[]
  trains?: string[]
  not_trains?: string[]
  leaves_from?: string
  leaves_until?: string
  arrives_by?: string
  minutes_max?: number
  price_max?: number
  fewest?: number
  begins?: string
  group?: string
  upgrade?: 'notify' | 'change'
}

export interface Job {
  name: string
  version: string
  state: 'looking' | 'ordered' | 'told' | 'stopped' | 'over'
  order: string
  waiting: string
  // An unpaid order of its account is in the way.
  is_blocked: boolean
  is_upgrading: boolean
  pay_url: string | null
  waitlist_url: string | null
  people: string[]
  // Those without a ticket, once somebody has one.
  left: string[]
  // Those of them whose order by this job has lapsed or was refunded.
  gone: string[]
  classes: Localized[]
  wish: JobSettings
  can_change: boolean
  log: LogLine[]
}

export type OrderStatus = 'unpaid' | 'paid' | 'gone' | 'unknown'

// An order as the ticket server lists it. A text that the server does not give is empty.
export interface ListedOrder {
  order: string
  reference: string
  is_paid: boolean
  is_change: boolean
  rides: { train: string; from: string; to: string; leaves: string }[]
  class: string
  people: string[]
  // In the currency's main unit.
  due: string
  currency: string
  pay_by: string | null
  url: string | null
}

export interface JobOrder {
  job: string
  order: string
  status: OrderStatus
  // The job's order and its changes; for a blocked job, the orders in its way.
  orders: ListedOrder[]
}

export interface AccountInput {
  sign_in: 'code' | 'password'
  username?: string
  password?: string
  document_end?: string
}

export interface Account {
  name: string
  version: string
  sign_in: AccountInput['sign_in']
  username: string
  is_ready: boolean
  is_default: boolean
  can_change: boolean
  asks_for_text: boolean
  message: Localized
  // Base64: a QR code or a captcha.
  picture: string
}

export interface ChannelInput {
  language: Locale
  events: string[]
  kind?: string
  settings?: Record<string, string>
}

export interface Channel {
  name: string
  version: string
  kind: string
  language: Locale
  // Empty: all.
  events: string[]
  can_change: boolean
}

export interface ChannelKind {
  name: string
  settings: { name: string; required: boolean; url: boolean; secret: boolean }[]
}

export interface Message {
  id: number
  channel: string
  title: string
  state: 'waiting' | 'sent' | 'failed'
  attempts: number
  said: string
  at: string
}

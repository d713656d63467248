// Conversion between a job's settings and the values of its form, and the form's checks.
import type { Station } from '@/api/types'
import { jobFlags, type Job, type JobFlag, type JobSettings, type Person } from '../types'

export interface Route {
  key: number
  from: Station | undefined
  to: Station | undefined
}

export interface JobForm {
  name: string
  routes: Route[]
  dates: string[]
  people: Person[]
  classes: string[]
  accounts: string[]
  seats: string[]
  trains: string
  not_trains: string
  leaves_from: string
  leaves_until: string
  arrives_by: string
  minutes_max: string
  price_max: string
  fewest: string
  begins: string
  group: string
  upgrade: string
  flags: Record<JobFlag, boolean>
}

export const limits = { routes: 10, dates: 20, people: 5 }

let routeCount = 0
export const newRoute = (from?: Station, to?: Station): Route => ({ key: ++routeCount, from, to })

// The settings may name a class in Chinese, so its code comes from the English name.
export const classCodes = (job: Job): string[] => job.classes.map(({ en }) => en.replaceAll(' ', '_'))

export function formOf(job: Job | undefined, firstDate: string, stationOf: (text: string) => Station): JobForm {
  const settings: Partial<JobSettings> = job?.wish ?? {}
  return {
    name: settings.name ?? '',
    routes: settings.ways?.map(({ from, to }) => newRoute(stationOf(from), stationOf(to))) ?? [newRoute()],
    dates: [...(settings.dates ?? [firstDate])],
    people: (settings.people ?? []).map((person) => (typeof person === 'string' ? { name: person } : { ...person })),
    classes: job ? classCodes(job) : ['second'],
    accounts: [...(settings.accounts ?? [])],
    seats: [...(settings.seats ?? [])],
    trains: settings.trains?.join(', ') ?? '',
    not_trains: settings.not_trains?.join(', ') ?? '',
    leaves_from: settings.leaves_from ?? '',
    leaves_until: settings.leaves_until ?? '',
    arrives_by: settings.arrives_by ?? '',
    minutes_max: String(settings.minutes_max ?? ''),
    price_max: String(settings.price_max ?? ''),
    fewest: String(settings.fewest ?? ''),
    // The client gives it in China time, and reads a time without an offset so.
    begins: settings.begins?.slice(0, 16) ?? '',
    group: settings.group ?? '',
    upgrade: settings.upgrade ?? '',
    flags: Object.fromEntries(jobFlags.map((flag) => [flag, settings[flag] ?? false])) as Record<JobFlag, boolean>,
  }
}

const plain = (text: string): string => text.normalize('NFKC').trim()
const listOf = (text: string): string[] => plain(text).split(/[\s,、;]+/).filter(Boolean)
const numberOf = (text: string): number | undefined => (plain(text) ? Number(plain(text)) : undefined)

export function settingsOf(form: JobForm, name: string): JobSettings {
  const optional = {
    people: form.people.map((person) => (person.ticket || person.document_end ? person : person.name)),
    accounts: form.accounts,
    seats: form.seats,
    trains: listOf(form.trains),
    not_trains: listOf(form.not_trains),
    leaves_from: form.leaves_from,
    leaves_until: form.leaves_until,
    arrives_by: form.arrives_by,
    minutes_max: numberOf(form.minutes_max),
    price_max: numberOf(form.price_max),
    fewest: Number(form.fewest) < form.people.length && numberOf(form.fewest),
    begins: form.begins,
    group: form.group.trim(),
    upgrade: !form.flags.only_tell && form.upgrade,
    ...form.flags,
  }
  return {
    name,
    ways: form.routes.map(({ from, to }) => ({ from: from?.code ?? '', to: to?.code ?? '' })),
    dates: [...new Set(form.dates)],
    classes: form.classes,
    ...Object.fromEntries(Object.entries(optional).filter(([, value]) => (Array.isArray(value) ? value.length : value))),
  }
}

// Message keys by field.
export type JobProblems = Partial<Record<'routes' | 'people' | 'classes' | 'minutes_max' | 'price_max' | 'upgrade', string>>

export function routeProblems({ from, to }: Route): { from?: string; to?: string } {
  return { ...(!from && { from: 'search.missing' }), ...(!to ? { to: 'search.missing' } : from?.code === to.code && { to: 'search.same' }) }
}

export function problemsOf(form: JobForm): JobProblems {
  const [minutes, price] = [numberOf(form.minutes_max), numberOf(form.price_max)]
  return {
    ...(form.routes.some((route) => Object.keys(routeProblems(route)).length) && { routes: 'search.missing' }),
    ...(!form.people.length && !form.flags.only_tell && { people: 'w.job.peopleMissing' }),
    ...(!form.classes.length && { classes: 'w.form.chooseOne' }),
    ...(form.upgrade && !form.flags.only_tell && form.classes.length < 2 && listOf(form.trains).length < 2 && !form.flags.changes && { upgrade: 'w.job.upgradeNeedsChoices' }),
    ...(minutes !== undefined && !(Number.isSafeInteger(minutes) && minutes > 0) && { minutes_max: 'w.job.minutesInvalid' }),
    ...(price !== undefined && !(Number.isFinite(price) && price >= 0.1) && { price_max: 'w.job.priceInvalid' }),
  }
}

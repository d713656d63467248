import { ApiError } from '@/api/problem'
import { i18n, type Locale } from '@/i18n'
import { keyParts } from './api'

// Refusals whose text the API writes for programs, reworded for the people who use the editors.

const usersNamedMax = 8

export const hasCode = (error: unknown, code: string): error is ApiError => error instanceof ApiError && error.problem.code === code

const message = (key: string, locale: Locale, values: Record<string, string> = {}) => i18n.global.t(key, values, { locale })
const withText = ({ problem }: ApiError, text: (locale: Locale) => string) => new ApiError({ ...problem, field: undefined, text: { en: text('en'), zh: text('zh') } })

function inUseText({ problem: { details } }: ApiError, locale: Locale): string {
  const users = ((details?.['users'] ?? []) as { collection: string; key: string }[]).slice(0, usersNamedMax)
  const groups = [...new Set(users.map(({ collection }) => collection))].map((name) => {
    const keys = users.filter(({ collection }) => collection === name).map(({ key }) => keyParts(key).join(' '))
    return `${message(`c.catalog.collections.${name}`, locale)} ${keys.join(', ')}`.trim()
  })
  return message('c.catalog.problem.inUse', locale, { users: groups.join('; ') + (Number(details?.['users_total']) > users.length ? ' …' : '') })
}

export function reworded(error: unknown): unknown {
  if (hasCode(error, 'precondition_failed')) return withText(error, (locale) => message('c.catalog.problem.changedMeanwhile', locale))
  if (hasCode(error, 'precondition_required')) return withText(error, (locale) => message('c.catalog.problem.exists', locale))
  return hasCode(error, 'entity_in_use') && error.problem.details?.['users'] ? withText(error, (locale) => inUseText(error, locale)) : error
}

// These mean that something changed after a review, which the page then loads again.
export function asOutdatedReview(error: unknown): unknown {
  const isOutdated = error instanceof ApiError && ['precondition_failed', 'catalog_outdated', 'catalog_conflict'].includes(error.problem.code)
  return isOutdated ? withText(error, (locale) => message('c.catalog.activation.outdated', locale)) : error
}

import { expect, it } from 'vitest'
import { modules } from '@/console/modules'
import { consoleAddress } from './consoleAddress'

const consolePaths = modules.flatMap(({ routes }) => routes.map(({ path }) => `/console${path}`))

it.each(['', '/departures', '/gate', '/orders', '/sales', '/payouts', '/jobs', '/books', '/watched', '/letters', '/logbook', '/people', '/roles', '/programs'])(
  'sends /staff%s to a page of the console',
  (page) => expect(consolePaths).toContain(consoleAddress({ path: `/staff${page}`, query: {} })),
)

it.each([
  ['/staff/orders/abc', {}, '/console/orders/abc'],
  ['/staff/departures/24-20261231', {}, '/console/departures/24-20261231'],
  ['/staff/departures/24-20261231/boarding', {}, '/console/departures/24-20261231?tab=passengers'],
  ['/staff/departures', { date: '2026-12-31' }, '/console/departures?date=2026-12-31'],
  ['/staff/gate/24-20261231', {}, '/console/gate?departure=24-20261231'],
])('keeps what %s was about', (path, query, address) => expect(consoleAddress({ path, query })).toBe(address))

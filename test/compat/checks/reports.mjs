// The reports of sales that an earlier release made.
import assert from 'node:assert/strict'
import { waitFor } from '../lib/wait.mjs'

export async function reports(fixture, check) {
  const server = await fixture.serve()
  const get = (path) => server.call(fixture.manifest.tokens.admin, 'GET', `admin/${path}`)
  const report = (name, query = '') => get(`reports/${name}?from=${fixture.clock.date(-30)}&until=${fixture.clock.date(30)}&limit=1000${query}`)
  await waitFor('the reports to catch up', async () => (await report('sales')).up_to_date)

  await check('each closed day equals its report', async () => {
    const [{ days }, { series }] = await Promise.all([get('closed-days'), report('revenue')])
    assert(days.length > 0)
    for (const { day, books } of days) {
      const reported = series.find(({ from }) => from === day)
      for (const name of ['revenue', 'fees']) {
        assert.equal(reported[name].amount, books.find(({ account }) => account === name)?.change.amount ?? 0, `${name} on ${day}`)
      }
    }
  })

  await check('the postings of old sales are balanced, and have the tax of the report', async () => {
    const { months } = await get('accounting/months')
    const accounts = (await Promise.all(months.map(({ month }) => get(`accounting/months/${month}`)))).flatMap((month) => month.accounts)
    const credited = (role) => accounts.filter((each) => each.role === role).reduce((sum, { debit, credit }) => sum + credit.amount - debit.amount, 0)
    const { tax } = (await report('tax')).totals
    assert(tax.amount > 0)
    assert.equal(credited('tax'), tax.amount)
    assert.deepEqual(accounts.filter(({ role }) => role === 'suspense'), [])
  })

  await check('every sale and waitlist request has its stations and train', async () => {
    const [pairs, waitlist, trains] = await Promise.all([report('origin-destination'), report('unmet-demand'), report('sales', '&by=train')])
    assert(pairs.rows.length > 0 && waitlist.rows.length > 0)
    const rides = pairs.rows.filter(({ origin }) => origin.name_en !== 'Passes') // their revenue has a row without stations
    assert.deepEqual([...rides, ...waitlist.rows].filter(({ origin, destination }) => !origin.code || !destination.code), [])
    assert.deepEqual(trains.rows.filter(({ train }) => !train), [])
    assert.equal(pairs.rows.reduce((sum, { revenue }) => sum + revenue.amount, 0), pairs.totals.revenue.amount)
    assert.equal((await report('segment-load')).totals.tickets, pairs.totals.tickets + (fixture.manifest.imported_tickets ?? 0)) // an import is no sale
  })
}

// The test sales that an earlier release made, on a server that is no staging server.
import assert from 'node:assert/strict'
import { send } from '../lib/responses.mjs'

export async function testSales(fixture, check) {
  const { manifest, clock } = fixture
  const read = async (server, path) => (await send(server, manifest, { user: 'admin', path: `admin/${path}` })).body
  const range = `from=${clock.date(-30)}&until=${clock.date(30)}`
  const byMethod = async (server) => (await read(server, `reports/revenue?by=method&${range}`)).rows
  const isTest = ({ method }) => method.code === 'sandbox'
  const revenues = (rows) => rows.map(({ method, revenue }) => [method.code, revenue.amount])

  const staging = await fixture.serve()
  const [before, open] = [await byMethod(staging), await read(staging, 'test-sales')]
  await staging.stop()
  const live = await fixture.serve(undefined, [], 'off')

  await check('the first start of a live shop ends them', async () => {
    assert(open.tickets > 0)
    assert.equal((await read(live, 'test-sales')).order_count, 0)
  })
  await check('its reports have the real sales, and only those', async () => {
    assert(before.some(isTest))
    assert.deepEqual(revenues(await byMethod(live)), revenues(before.filter((row) => !isTest(row))))
  })
  await check('its closed days equal those reports, and still sum to zero', async () => {
    const [{ days }, { series }] = [await read(live, 'closed-days'), await read(live, `reports/revenue?${range}&limit=1000`)]
    for (const { day, books } of days) {
      const change = (name) => books.find(({ account }) => account === name)?.change.amount ?? 0
      const { revenue, fees } = series.find(({ from }) => from === day)
      assert.deepEqual([change('revenue'), change('fees')], [revenue.amount, fees.amount], day)
      assert.equal(books.reduce((sum, { balance }) => sum + balance.amount, 0), 0, day)
    }
  })
  await check('and its journal verifies', async () => {
    assert.equal(await live.stop(), 0)
    assert.equal((await fixture.verify(live.data)).clean, true)
  })
}

// The release's accounts and travellers can be searched after the upgrade.
import assert from 'node:assert/strict'
import { waitFor } from '../lib/wait.mjs'

export async function customerSearch(fixture, check) {
  const server = await fixture.serve()
  const search = (q) => server.call(fixture.manifest.tokens.admin, 'POST', 'admin/customer-searches', { q })
  await waitFor('the index', async () => (await search('x')).up_to_date)
  const [{ name, document_number }] = fixture.manifest.held_order.body.passengers
  const expected = { username: 'Alice', phone: '138 0000 0000', name, document: document_number.toLowerCase() }
  for (const [field, q] of Object.entries(expected)) {
    await check(`a customer is found by ${field}`, async () => assert.deepEqual((await search(q)).customers.map(({ matched }) => matched), [field]))
  }
  await check('a customer is found by email', async () => {
    const [alice] = (await search('alice')).customers
    assert((await search(alice.email.toUpperCase())).customers.some(({ account_id }) => account_id === alice.account_id))
  })
}

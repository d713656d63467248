// A server's off-site copy in a folder.
import { waitFor } from './wait.mjs'

// Resolves when a restore would have everything that was acknowledged before the call.
export async function awaitCopy(server, adminToken) {
  const now = server.clock.now()
  await waitFor('the off-site copy', async () => {
    const { sections } = await server.call(adminToken, 'GET', 'admin/connections')
    return Date.parse(sections.find(({ name }) => name === 'offsite').copy?.copied_until) > now
  })
}

// `values` has `folder` and `recovery_key`.
export async function connectCopy(server, adminToken, values) {
  await server.call(adminToken, 'PUT', 'admin/connections/offsite', { values: { storage: 'folder', ...values } })
  await awaitCopy(server, adminToken)
}

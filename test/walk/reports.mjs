// The console's reports over a whole run.
import { dateOf } from './company.mjs'
import { until } from './stage.mjs'

export async function readReport({ call, tally }, name, query = '') {
  let found
  await until('the reports', async () => (found = await call('auditor', 'GET', `admin/reports/${name}?from=${dateOf(0)}&until=${dateOf(tally.today)}${query}`)).up_to_date)
  return found
}

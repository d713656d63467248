// A month's export, as the accountant downloads it.
import { createHash } from 'node:crypto'
import { csvRows } from '../../drill/csv-rows.mjs'
import { unzip } from '../../drill/zip-reader.mjs'
import { cents } from '../prices.mjs'

const digestOf = (content) => createHash('sha256').update(content).digest('hex').slice(0, 16)
const rateOfRow = (row) => row.tax_country && `${row.tax_country}:${Math.round(10 * row.tax_percent)}`

/** Its `postings`, where a credit is negative, its `tax` summary, and `digests` of each file and of the whole archive. */
export async function downloadMonth({ stage }, month) {
  const { status, bytes, text } = await stage.http.call('GET', `/api/v1/admin/accounting/months/${month}/export.zip?lang=en`, { token: await stage.token('auditor'), isRead: false })
  if (status !== 200) throw new Error(`the export of ${month}: ${status} ${text}`)
  const files = unzip(bytes)
  return {
    month,
    digests: Object.fromEntries([...Object.entries(files), ['archive', bytes]].map(([name, content]) => [name, digestOf(content)])),
    postings: csvRows(files['postings.csv']).map((row) => ({ ...row, rate: rateOfRow(row), amount: cents(row.debit) - cents(row.credit) })),
    tax: csvRows(files['tax.csv']).map((row) => ({ rate: rateOfRow(row), net: cents(row.net), tax: cents(row.tax) })),
  }
}

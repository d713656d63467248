// Invoice numbers, and the export of the fixture's closed month.
import assert from 'node:assert/strict'
import { unzip } from '../../drill/zip-reader.mjs'
import { send } from './responses.mjs'

export const serialOf = (invoiceNumber) => Number(invoiceNumber.split('-').at(-1))

// Releases before 0.4.0 issued one invoice and one credit note.
export const nextInvoiceSerial = ({ last_invoice: last }) => (last ? serialOf(last) : 2) + 1

// The text of each CSV and XML file, by its name.
export async function closedMonthFiles(server, manifest) {
  await send(server, manifest, { user: 'admin', path: 'admin/dashboard' }) // waits for the reports
  const { status, bytes, text } = await server.request(manifest.tokens.admin, 'GET', `admin/accounting/months/${manifest.accounting.month}/export.zip`)
  assert.equal(status, 200, text)
  return Object.fromEntries(Object.entries(unzip(bytes)).filter(([name]) => /\.(csv|xml)$/.test(name)).map(([name, content]) => [name, String(content)]))
}

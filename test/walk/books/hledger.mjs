// hledger as the accountant who reads the postings.
import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { promisify } from 'node:util'

/** An account is named by its role and rate, as in "tax:DE:190". Neighbouring rows with one number are a transaction. */
const journalOf = (postings) => postings.map(({ entry, date, event, reference, role, rate, amount, currency }, i) => {
  const heading = entry === postings[i - 1]?.entry ? '' : `\n${date} (${entry}) ${event} ${reference}\n`
  return `${heading}    ${rate ? `${role}:${rate}` : role}  ${(amount / 100).toFixed(2)} ${currency}\n`
}).join('')

/** By month: the balances at its end, as [{role, rate, amount}]. Throws if `hledger check` rejects the journal, which it leaves in `file`. */
export async function balancesByMonth(postings, months, file) {
  writeFileSync(file, journalOf(postings))
  const hledger = async (...words) => (await promisify(execFile)('hledger', ['--file', file, ...words])).stdout
  const end = new Date(`${months.at(-1)}-01`)
  end.setUTCMonth(end.getUTCMonth() + 1)
  const period = ['--begin', `${months[0]}-01`, '--end', end.toISOString().slice(0, 10)]
  const [, table] = await Promise.all([hledger('check', 'ordereddates'), hledger('balance', '--monthly', '--historical', '--empty', '--no-total', ...period, '--output-format', 'csv')])
  const [, ...rows] = table.trim().split('\n').map((line) => JSON.parse(`[${line}]`))
  return new Map(months.map((month, i) => [month, rows.map(([account, ...cells]) => {
    const [role, ...rate] = account.split(':')
    return { role, rate: rate.join(':'), amount: Math.round(100 * parseFloat(cells[i])) }
  })]))
}

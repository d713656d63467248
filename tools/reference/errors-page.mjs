// The error code reference, from the tables in the source.
import { code, page, table } from './markdown.mjs'
import { files, productSource, read } from './repository.mjs'
import { rowsOf } from './source-table.mjs'

const signingPage = 'docs/agencies/api-and-signing.md'

function refusalsByStatus() {
  const tables = files.filter((path) => /^src\/.*\/(refusal|\w*refusals)\.h$/.test(path) && !path.endsWith('/all_refusals.h'))
  const rows = tables.flatMap((path) => rowsOf(read(path), ['text', 'number', 'text', 'text']))
  rows.sort(([a], [b]) => (a < b ? -1 : 1))
  const statuses = [...new Set(rows.map(([, status]) => status))].sort()
  return statuses.flatMap((status) => [
    `### Status ${status}`,
    table(
      ['code', 'message', 'in Chinese'],
      rows.filter((row) => row[1] === status).map(([name, , chinese, english]) => [code(name), english, chinese]),
    ),
  ])
}

const signatureFaults = () =>
  rowsOf(productSource('fault.cc', 'fault_row'), ['name', 'text', 'number', 'number', 'text', 'text']).map(
    ([, name, logged, answered, , english]) => ({ name, logged, answered, english }),
  )

// The source has no English text for these numbers, so their table is written by hand.
function checkAgencyCodes(faults) {
  const sources = productSource('wire_answer.cc', 'wire_code_of') + productSource('outcome.cc', 'outcome_of')
  const inSource = [...new Set([...sources.match(/\b[45]\d{4}\b/g), ...faults.map((fault) => fault.answered)])].sort()
  const documented = read(signingPage).match(/(?<=^\| )\d{5}(?= \|)/gm) ?? []
  if (inSource.join() !== documented.join()) {
    throw new Error(`the agency codes in the source are now ${inSource.join(', ')}; update ${signingPage}`)
  }
}

export function errorsPage() {
  const faults = signatureFaults()
  checkAgencyCodes(faults)
  return page(
    '# Error codes',
    '## /api/v1',
    'A refused request is answered with an RFC 9457 problem (`application/problem+json`). Program against its\n' +
      '`code`, which is stable. `detail` and `detail_zh` hold the messages below, and `field` names the offending\n' +
      'input where there is one. Responses with status 429 or 503 carry `Retry-After`.',
    ...refusalsByStatus(),
    '## Signed agency requests',
    'The agency protocol has [numeric codes](../agencies/api-and-signing.md#response-codes).\n' +
      'The caller is not told which of key, address, timestamp and signature was wrong. The call log and the `fault`\n' +
      'label of `chepiao_agency_distrusted_total` record it.',
    table(
      ['fault', 'code in the response', 'code in the call log', 'meaning'],
      faults.map((fault) => [code(fault.name), fault.answered, fault.logged, fault.english]),
    ),
  )
}

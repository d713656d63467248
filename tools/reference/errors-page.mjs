// The error code reference, from the tables in the source.
import { code, page, table } from './markdown.mjs'
import { files, productSource, read } from './repository.mjs'
import { rowsOf } from './source-table.mjs'

// The source has no English text for these numbers. The set of numbers is checked against it.
const agencyMeanings = {
  40001: 'a parameter is invalid; `msg` names it',
  40101: 'the key, address, timestamp or signature was not accepted',
  40301: 'not allowed, or no price is set; for a terminal, not its task or lease, or an invalid enrolment code',
  40302: 'not allowed for this office',
  40401: 'no such task',
  40402: 'no such PNR',
  40901: 'the `requestId` or nonce was already used for another request',
  40902: 'the same request is still being accepted; reserved, because this server waits for the first one instead',
  42201: 'the balance is too low',
  42202: 'not enough seats',
  42203: 'the fare has changed',
  42204: 'the PNR is already ticketed',
  42205: 'an identity document is wrong or missing',
  42206: 'no such station',
  42207: 'a passenger is named twice, or already travels at that time',
  42208: 'the train, class or date is not on sale',
  42209: 'the booking has no such passenger',
  42210: 'the booking was cancelled or has expired',
  42901: 'too many requests, or the server is busy or restarting; nothing was done, so retry later',
  50001: 'the task failed or was cancelled, or the server failed',
  50301: 'no suitable terminal is online; the task is still waiting',
  50401: 'the task expired before a terminal started it',
  50402: 'the outcome is uncertain and is being checked; the task has not ended',
}

function refusalTable() {
  const tables = files.filter((path) => /^src\/.*\/(refusal|\w*refusals)\.h$/.test(path) && !path.endsWith('/all_refusals.h'))
  const rows = tables.flatMap((path) => rowsOf(read(path), ['text', 'number', 'text', 'text']))
  rows.sort(([a], [b]) => (a < b ? -1 : 1))
  return table(
    ['code', 'status', 'message', 'in Chinese'],
    rows.map(([name, status, chinese, english]) => [code(name), status, english, chinese]),
  )
}

const signatureFaults = () =>
  rowsOf(productSource('fault.cc', 'fault_row'), ['name', 'text', 'number', 'number', 'text', 'text']).map(
    ([, name, logged, answered, , english]) => ({ name, logged, answered, english }),
  )

function agencyTable(faults) {
  const sources = productSource('wire_answer.cc', 'wire_code_of') + productSource('outcome.cc', 'outcome_of')
  const inSource = [...new Set([...sources.match(/\b[45]\d{4}\b/g), ...faults.map((fault) => fault.answered)])].sort()
  if (inSource.join() !== Object.keys(agencyMeanings).join()) {
    throw new Error(`the agency codes in the source are now ${inSource.join(', ')}; update agencyMeanings`)
  }
  return table(['code', 'meaning'], Object.entries(agencyMeanings))
}

export function errorsPage() {
  const faults = signatureFaults()
  return page(
    '# Error codes',
    '## /api/v1',
    'A refused request is answered with an RFC 9457 problem (`application/problem+json`). Program against its\n' +
      '`code`, which is stable. `detail` and `detail_zh` hold the messages below, and `field` names the offending\n' +
      'input where there is one. Responses with status 429 or 503 carry `Retry-After`.',
    refusalTable(),
    '## Signed agency requests',
    'The [agency protocol](../agencies/api-and-signing.md) answers with a numeric `code`, which is 0 on success.\n' +
      'The first three digits are the HTTP status, unless the API key is set to always answer 200.',
    agencyTable(faults),
    '### Signature faults',
    'The caller is not told which of key, address, timestamp and signature was wrong. The call log and the `fault`\n' +
      'label of `chepiao_agency_distrusted_total` record it.',
    table(
      ['fault', 'code in the response', 'code in the call log', 'meaning'],
      faults.map((fault) => [code(fault.name), fault.answered, fault.logged, fault.english]),
    ),
  )
}

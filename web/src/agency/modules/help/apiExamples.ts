// The examples of the API reference. The story `api-help` runs what the page shows against the demo, and compares the answers.

export interface ApiExample {
  command: string
  // The `data` of the response, or the `result` of the task that it starts.
  answer?: { part: 'data' | 'result'; text: string }
}

export type ApiExampleName = keyof ReturnType<typeof apiExamplesFor>

// JSON with each object of plain values on one line, where that fits.
function pretty(value: unknown, indent = ''): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  const [open, close] = Array.isArray(value) ? '[]' : '{}'
  const members = Object.entries(value).map(([key, each]) => (Array.isArray(value) ? '' : `"${key}": `) + pretty(each, `${indent}  `))
  const line = `${open}${members.join(', ')}${close}`
  return line.length <= 100 && !line.includes('\n') ? line : `${open}\n${members.map((each) => `${indent}  ${each}`).join(',\n')}\n${indent}${close}`
}

const callFunction = (origin: string): string => String.raw`key=YOUR_API_KEY secret=YOUR_SECRET
call() {
  local time=$(date +%s) id=$(openssl rand -hex 12)
  local digest=$(printf %s "$2" | openssl dgst -sha256 -r | cut -c 1-64)
  local signature=$(printf 'CP2-HMAC-SHA256\nPOST\n%s\n%s\n%s\n%s\n' "$1" "$time" "$id" "$digest" |
    openssl dgst -sha256 -hmac "$secret" -binary | base64)
  curl -sS "${origin}$1" -H 'Content-Type: application/json' --data-binary "$2" \
    -H "X-CP-Key: $key" -H "X-CP-Timestamp: $time" -H "X-CP-Nonce: $id" -H "X-CP-Signature: v1=$signature"
}`

function example(path: string, body: object, part?: 'data' | 'result', answer?: object): ApiExample {
  return { command: `call /api/${path} '${pretty(body)}'`, answer: part && { part, text: pretty(answer) } }
}

const asTerminal = ({ command, answer }: ApiExample): ApiExample => ({ command: `key=TERMINAL_ID secret=TERMINAL_SECRET ${command}`, answer })

// `date` is a day of travel.
export function apiExamplesFor(origin: string, date: string) {
  const pnr = 'HK7W3M'
  const trip = { from: 'PEK', to: 'SHA', date, flight: 'CA1501', cabin: 'Y' }
  const flight = { flight: 'CA1501', from: 'PEK', to: 'SHA', date, departs: '08:30', arrives: '10:40', aircraft: 'B787' }
  const travellers = [{ name: '张伟', idType: 'PP', idNo: 'E12345678' }, { name: '李娜', idType: 'PP', idNo: 'E87654321' }]
  const passengers = travellers.map(({ name }) => ({ name, type: 'ADT', fare: '1280.00' }))
  const tickets = passengers.map(({ name, fare }, index) => ({ ticketNo: `999-210458673${index}`, name, fare }))
  const booking = { pnr, status: 'BOOKED', segments: [{ ...flight, cabin: 'Y' }], passengers, fare: '2560.00' }
  const flights = [{ ...flight, cabins: [{ cabin: 'Y', seats: 42, fare: '1280.00' }] }]
  const status = { taskId: 'T17', type: 'query_av', status: '已完成', statusCode: 'DONE', code: 0, msg: 'ok', officeNo: 'PEK001', result: { flights }, price: '0.2000' }
  const task = { taskId: 'T17', type: 'query_av', params: { kind: 'air', segments: [{ ...trip, airline: 'CA' }] }, leaseId: 'L42', mode: 'execute' }

  return {
    call: { command: callFunction(origin) } as ApiExample,
    query_av: example('query_av', trip, 'result', { flights }),
    book_pnr: example('book_pnr', { ...trip, passengers: travellers, contact: '13800000000' }, 'result', booking),
    extract_pnr: example('extract_pnr', { pnr }, 'result', booking),
    issue_ticket: example('issue_ticket', { pnr, maxFare: '2560.00' }, 'result', { pnr, status: 'TICKETED', fare: '2560.00', tickets }),
    extract_ticket_no: example('extract_ticket_no', { pnr }, 'result', { pnr, tickets }),
    authorize_pnr: example('authorize_pnr', { pnr, office: 'SHA002' }, 'result', { pnr, authorized: ['SHA002'] }),
    cancel_passenger: example('cancel_passenger', { pnr, passengers: [{ name: '李娜' }] }, 'result', { pnr, passengers: passengers.slice(0, 1), refund: '1152.00' }),
    cancel_pnr: example('cancel_pnr', { pnr }, 'result', { pnr, status: 'CANCELLED', refund: '1152.00' }),
    task_status: example('task_status', { task_id: 'T17' }, 'data', status),
    get_task: asTerminal(example('get_task', { wait: 25 }, 'data', task)),
    report_result: asTerminal(example('report_result', { task_id: 'T17', leaseId: 'L42', status: 'DONE', result: { flights } }, 'data', { standing: 'counted' })),
    change_ticket: example('change_ticket', { pnr, from: 'VNP', to: 'AOH', date, train: 'G3', class: 'M', maxFare: '400.00' }),
    rail: example('book_pnr', { from: 'VNP', to: 'AOH', date, train: 'G1', class: 'O', passengers: travellers }),
  }
}

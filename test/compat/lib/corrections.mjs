// Recorded responses that were wrong. Each is replaced by the right value, which is then compared like any other.

// Release 003bb6a listed every order with nothing due. The right amount is in its response for the order itself.
function withAmountsDue(body, recorded) {
  const dueOf = (order) => recorded.find((entry) => entry.path === `orders/${order.order_id}`)?.body.due
  return { ...body, orders: body.orders.map((order) => (order.due ? { ...order, due: dueOf(order) ?? order.due } : order)) }
}

// It also showed what a terminal had sent as the task's result, although no report had counted.
function withoutUncountedResult(body) {
  const isUncounted = body.tries?.length > 0 && body.tries.every(({ reason }) => reason === 'lease_ended')
  return isUncounted ? { ...body, result: null, result_bytes: 0 } : body
}

// Not wrong, but outdated: two settings accept more than release 2e9c6ed9 did.
function withRaisedLimits(body) {
  const raised = { 'presale-days': 366, 'passengers-per-order': 64 }
  return { ...body, settings: body.settings.map((each) => (each.name in raised ? { ...each, max: raised[each.name] } : each)) }
}

// Also outdated: refusals called every service a train.
const neutral = (text) => text.replace('change trains', 'change').replace(/\btrain/g, 'service').replaceAll('车次', '班次')

// Release 2e9c6ed9 left departures without a sale out of the load. Its fixture runs five a day from 18 December, of which
// three were cancelled. The empty ones fill the rest of the page.
function withEmptyDepartures({ totals, series, rows, ...body }) {
  const booked = rows.filter(({ tickets }) => tickets > 0)
  return {
    ...body,
    totals: { ...totals, departures: 127, load_permille: 34 },
    series: [{ ...series[0], departures: 14 * 5, load_permille: 14 }, { ...series[1], departures: 12 * 5 - 3, load_permille: 57 }],
    rows: [...booked, ...Array(50 - booked.length).fill({ tickets: 0, load_permille: 0 })],
    next_cursor: '50',
  }
}

// It also showed a leg of a cancelled departure as scheduled, if its first ticket had been refunded before the cancellation.
function withCancelledLeg(body) {
  if (Array.isArray(body?.orders)) return { ...body, orders: body.orders.map(withCancelledLeg) }
  return body?.order_id === '01a2ba2b70b5446cfeb154d2d422620a' && body.legs ? { ...body, legs: [{ ...body.legs[0], status: 'cancelled' }] } : body
}

// Neither release told the administrator that bob's application was waiting.
const withApplicationAlert = (body) => ({ ...body, notices: [{ kind: 'alert_application', subject: 'bob', count: 1 }, ...body.notices], unread: body.unread + 1 })

// Outdated: the fees of a booking that had left the engine could go back only as a voucher.
const withLateFees = (body, path) => ({ ...body, returnable_fees: [{ order_id: path.split('/')[3], amount: body.fees_for_voucher }] })

// Every release showed one PNR as cancelled, although LI/SI had been moved from X2 to X3. By PNR: the new ticket.
const movedTickets = {
  XW7FJ2: { number: '861-8837587138', changes: [] },
  KV2SKW: { number: '861-2105654161', changes: [] },
  NX875K: { number: '861-9862776627', changes: ['REFUND OR CHANGE WITHOUT FEE'] },
}
const onX3 = ({ departure_id: id, from, to, departs_at, arrives_at }) => ({ departure_id: id.replace('1-', '2-'), train: 'X3', from, to, departs_at, arrives_at })

function withMovedPassenger({ data, ...body }, { number, changes }) {
  const [, , old, office, phone, , , ...remarks] = data.elements.map(({ text }) => text)
  const texts = [
    'LI/SI', old, `${old.replace('X2', 'X3').replace('HX0', 'RR1')}  E  01/1A`, office, phone, 'T', 'SSR FOID CR HK1 PPE20000002/P1',
    `SSR TKNE CR HK1 AAAEEE X3 O${/\d\dJAN/.exec(old)} ${number}/1/P1`, ...remarks,
  ]
  const [name, cancelled, booked, ...rest] = texts.map((text, i) => `${String(i + 1).padStart(2)}.${text}`)
  return {
    ...body,
    text: [' **ELECTRONIC TICKET PNR**', `${name} ${data.pnr}`, cancelled, booked, ...changes.map((line) => `     ${line}`), ...rest].join('\n'),
    data: {
      ...data, status: 'TICKETED', names: ['LI/SI'], elements: texts.map((text, i) => ({ number: i + 1, text })),
      journeys: [...data.journeys, { ...onX3(data.journeys[0]), status: 'RR', people: 1, seats: ['01/1A'] }],
    },
  }
}

function withNewTicket({ text, data: { tickets: [refunded, exchanged] }, ...body }, { number, changes }) {
  const [first, old] = text.split(/\n(?=ISSUED BY)/)
  const panel = old.replace('X2', 'X3').replace('01/1B  EXCHANGED', '01/1A  OPEN FOR USE').replace(exchanged.number, number)
    .replace('  TRAIN CANCELLED\n', changes.map((line) => `  ${line}\n`).join(''))
  const moved = { ...onX3(exchanged), number, pnr: exchanged.pnr, name: 'LI/SI', price: '200.00', status: 'OPEN FOR USE', seat: '01/1A' }
  return { ...body, text: [first, panel, old].join('\n'), data: { tickets: [refunded, moved, exchanged] } }
}

// Outdated: a schedule that failed was emailed only on request.
const withScheduleEmails = (body) => ({ ...body, kinds: body.kinds.map((each) => (each.kind === 'schedule_refused' ? { ...each, email: true } : each)) })

// Outdated: by default, a PNR that was made elsewhere belonged to its first user.
const closedToOutsidePnrs = {
  standard: 'false',
  text_zh: '在本系统之外生成、尚未指定所有者的 PNR 是否对 Office 的所有用户开放',
  text_en: 'Whether all users of an office may work on an unassigned PNR made elsewhere',
}
const withOutsidePnrsClosed = (body) =>
  ({ ...body, settings: body.settings.map((each) => (each.key === 'members.outside_pnrs_allowed' ? { ...each, ...closedToOutsidePnrs, value: each.from === null ? 'false' : each.value } : each)) })

export function correctedBody({ path, user, request, body: asRecorded }, recorded, manifest) {
  const [, verb, pnr] = /^(RT|DETR:CN\/)(\w{6})$/.exec(request?.text) ?? []
  if (pnr in movedTickets) return (verb === 'RT' ? withMovedPassenger : withNewTicket)(asRecorded, movedTickets[pnr])
  if (path === 'agency/notice-preferences' && asRecorded.kinds) return withScheduleEmails(asRecorded)
  if (path === 'admin/agency/settings' && asRecorded.settings) return withOutsidePnrsClosed(asRecorded)
  if (asRecorded?.fees_for_voucher) return withLateFees(asRecorded, path)
  if (path === 'settings' && asRecorded.legs_max) return { ...asRecorded, legs_max: 5 } // outdated: a journey may have four changes
  if (manifest.release) return asRecorded // the others concern the first two releases, whose manifests have no name
  const body = withCancelledLeg(asRecorded)
  if (path.startsWith('admin/reports/segment-load?from=2026-12-17&')) return withEmptyDepartures(body)
  if (path === 'admin/catalog/settings' && body.settings) return withRaisedLimits(body)
  if (path === 'agency/notices' && user === 'admin') return withApplicationAlert(body)
  if (body?.detail_zh) return { ...body, detail_zh: neutral(body.detail_zh) }
  if (/^orders\?/.test(path)) return withAmountsDue(body, recorded)
  if (/agency\/tasks\/T\d+$/.test(path)) return withoutUncountedResult(body)
  return body
}

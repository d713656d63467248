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

// Also outdated: help and refusals called every service a train.
const neutral = (text) => text.replace('change trains', 'change').replace(/\btrain/g, 'service').replaceAll('车次', '班次')
const withNeutralHelp = (body) => ({ ...body, settings: body.settings.map((each) => ({ ...each, help: { en: neutral(each.help.en), zh: neutral(each.help.zh) } })) })

export function correctedBody({ path, body }, recorded) {
  if (path === 'admin/catalog/settings' && body.settings) return withNeutralHelp(withRaisedLimits(body))
  if (body?.detail_zh) return { ...body, detail_zh: neutral(body.detail_zh) }
  if (/^orders\?/.test(path)) return withAmountsDue(body, recorded)
  if (/agency\/tasks\/T\d+$/.test(path)) return withoutUncountedResult(body)
  return body
}

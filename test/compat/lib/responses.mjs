// Replay of the recorded API requests, and the rules for what may differ in their responses.
import { differences } from './compare.mjs'
import { correctedBody } from './corrections.mjs'
import { waitFor } from './wait.mjs'

// [request path, field]: fields whose value is not compared.
const varying = [
  [/^settings$/, /^\.version$/],
  [/^sessions$/, /\.used_at$/],
  [/^sales\/.*\/entry$/, /^\.ask_after_ms$/],
  [/^admin\/catalog\/settings$/, /^\.etag$/], // a hash over all settings, of which a release may have more
  // Descriptions for people, which a release may reword.
  [/^(admin\/(jobs|roles|agency\/settings)|agency\/notices)$/, /\.text_(zh|en)$/],
  [/^admin\/catalog\/settings$/, /\.help\.(zh|en)$/],
  [/^departures\/.*\/seats\?/, /^\.(title|detail)$/],
]

// [request path, list]: catalogues to which a release may add.
const growing = [
  [/^permissions$/, /\.(permissions|effective)$/],
  [/^admin\/roles$/, /\.(roles|permissions)$/],
  [/^admin\/jobs$/, /^\.jobs$/],
  [/^(agency\/me|admin\/agency\/members(\/[^/]+)?)$/, /\.operations$/],
  [/^agency\/price-list$/, /\.prices$/],
  [/^admin\/(agency|catalog)\/settings$/, /^\.settings$/],
  [/^(me\/notification-channels|agency\/notice-preferences)$/, /^\.kinds$/],
  [/^admin\/reports\/(sales|tax|vouchers)\?/, /^\.columns$/],
]

function matches(rules, path) {
  const applicable = rules.filter(([pathPattern]) => pathPattern.test(path))
  return (field) => applicable.some(([, fieldPattern]) => fieldPattern.test(field))
}

// Reports and indexes catch up in the background after a start, and their responses say when they have.
export async function send(server, manifest, { user, path, request }) {
  const response = await waitFor(`${path} to be up to date`, async () => {
    const current = await server.request(manifest.tokens[user], request ? 'POST' : 'GET', path, request)
    return current.body?.up_to_date !== false && current
  })
  return { status: response.status, body: response.body ?? response.text }
}

// Before 0.4.0 the tax report counted test sales. It has the recorded figures if it is asked for them too.
const everyMethod = 'sandbox,alipay,wechat_pay,stripe,counter,balance,voucher,agency_prepaid,counter_tenders'
const withTestSales = (entry) => (entry.path.startsWith('admin/reports/tax?') ? { ...entry, path: `${entry.path}&method=${everyMethod}` } : entry)

// Returns one line for each difference.
export async function replay(server, manifest, recorded) {
  const found = []
  for (const entry of recorded) {
    const { status, body } = await send(server, manifest, manifest.accounting ? entry : withTestSales(entry))
    const rules = { varies: matches(varying, entry.path), grows: matches(growing, entry.path) }
    const lines = status === entry.status ? differences(correctedBody(entry, recorded, manifest), body, rules) : [`status was ${entry.status} and is ${status}`]
    found.push(...lines.map((line) => `${entry.path} as ${entry.user}: ${line}`))
  }
  return found
}

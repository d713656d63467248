// JSON logs, trace context, OTLP export and the private metrics listener, on one server.
import { once } from 'node:events'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { until } from '../cluster/wait.mjs'
import { Client, day, departureOn, order, traveller } from './client.mjs'
import { importLine, newFolder, removeFolder, run, Server } from './server.mjs'

export const title = 'Logs, traces and metrics'

const TRACE = '4bf92f3577b34da6a3ce929d0e0e4736'
const PARENT = '00f067aa0ba902b7'
const contextOf = (response) => response.headers.traceresponse?.match(/^00-(?<trace>[0-9a-f]{32})-(?<span>[0-9a-f]{16})-(?<flags>0[01])$/)?.groups ?? {}

// An OTLP collector that can be made to hang.
async function openCollector() {
  const collector = { requests: [], held: [], hangs: false }
  collector.server = createServer(async (request, response) => {
    const body = Buffer.concat(await request.toArray()).toString()
    if (collector.hangs) return void collector.held.push(response)
    collector.requests.push({ path: request.url, type: request.headers['content-type'], body })
    response.end('{}')
  })
  await once(collector.server.listen(0, '127.0.0.1'), 'listening')
  collector.url = `http://127.0.0.1:${collector.server.address().port}`
  collector.spans = () => collector.requests.flatMap(({ body }) => JSON.parse(body).resourceSpans[0].scopeSpans[0].spans)
  collector.span = ({ span }) => until('a span', () => collector.spans().find(({ spanId }) => spanId === span))
  return collector
}

async function traces(check, client, collector) {
  const get = (path, traceparent) => client.call('GET', path, { headers: traceparent ? { traceparent } : {} })
  const continued = contextOf(await get('/api/v1/orders/SECRET?name=SECRET', `00-${TRACE}-${PARENT}-01`))
  check("a response continues the caller's trace with a span of its own", continued.trace === TRACE && continued.span !== PARENT)
  const unsampled = contextOf(await get('/api/v1/stations', `00-${TRACE}-${PARENT}-00`))
  const restarted = await get('/api/v1/stations', 'SECRET')
  check('an invalid traceparent starts a new trace', restarted.status === 200 && contextOf(restarted).flags === '01', restarted.text)
  const span = await collector.span(continued)
  const attributes = Object.fromEntries(span.attributes.map(({ key, value }) => [key, value.stringValue ?? value.intValue]))
  check('its span has the parent, the route and the status', span.traceId === TRACE && span.parentSpanId === PARENT
    && /^GET \/api\/v1\/orders\/\{\w+\}$/.test(span.name) && attributes['http.response.status_code'] === '401', JSON.stringify(span))
  check('spans are posted as JSON to /v1/traces', collector.requests.every(({ path, type }) => path === '/v1/traces' && type === 'application/json'))
  await collector.span(contextOf(restarted))
  check("the caller's decision not to sample is kept", unsampled.flags === '00' && !collector.spans().some(({ spanId }) => spanId === unsampled.span))
  return continued
}

async function outage(check, client, collector) {
  const token = await client.signIn('buyer')
  const departure = await departureOn(client, 'S0', 'S4', day(2))
  collector.hangs = true
  await client.call('GET', '/api/v1/stations')
  await until('an export that hangs', () => collector.held.length > 0)
  const held = await client.hold(token, order(departure.id, 'S0', 'S4', 1))
  check('sales go on while the collector hangs', held.status === 201, held.text)
  collector.hangs = false
  for (const response of collector.held) response.writeHead(503).end()
  check('their spans arrive once it is back', (await collector.span(contextOf(held))).name === 'POST /api/v1/orders')
  return [token, held.body.order_id, traveller(1).document_number, 'buyer', 'SECRET']
}

async function privateMetrics(check, client, port) {
  const scraper = new Client(port)
  const metrics = (await scraper.call('GET', '/metrics')).text
  check('the private listener has the metrics', /^chepiao_ready 1/m.test(metrics) && /^chepiao_trace_spans_exported_total [1-9]/m.test(metrics), metrics)
  check('and the health checks, but no API', (await scraper.call('GET', '/readyz')).status === 200 && (await scraper.call('GET', '/api/v1/stations')).status === 404)
  check('the public listener has no metrics', (await client.call('GET', '/metrics', { headers: { accept: 'text/html' } })).status === 404)
  scraper.close()
}

async function allOn(check, data, collector) {
  const server = new Server(data, '--log-format', 'json', '--log-requests', '--otlp', collector.url, '--metrics-listen', '127.0.0.1:0')
  server.metricsFlags = []
  await server.start()
  const client = new Client(server.port)
  try {
    const continued = await traces(check, client, collector)
    const secrets = await outage(check, client, collector)
    await privateMetrics(check, client, Number(server.log.match(/metrics are on port (\d+)/)[1]))
    const last = contextOf(await client.call('GET', '/api/v1/stations'))
    check('it stops cleanly', (await server.stop()).code === 0)
    check('and exports what was queued', (await collector.span(last)).traceId === last.trace)

    const { log } = server
    const lines = log.trimEnd().split('\n').map((line) => JSON.parse(line))
    check('every log line is a JSON object with time, level and message', lines.every(({ time, level, message }) => Date.parse(time) && level && message))
    const line = lines.find(({ span_id: id }) => id === continued.span)
    check('a request is logged with its trace, route, status and code', line.trace_id === TRACE && line.route.includes('{') && line.status === 401 && line.code, JSON.stringify(line))
    check('health checks are not logged', !log.includes('readyz'))
    const emitted = log + collector.requests.map(({ body }) => body).join()
    check('logs and spans hold no URL, token or personal data', !secrets.some((secret) => emitted.includes(secret)))
  } finally {
    client.close()
    await server.kill()
  }
}

async function allOff(check, data) {
  const server = new Server(data)
  server.metricsFlags = []
  await server.start()
  const client = new Client(server.port)
  try {
    const response = await client.call('GET', '/api/v1/stations', { headers: { traceparent: `00-${TRACE}-${PARENT}-01` } })
    check('without these options nothing is traced', response.status === 200 && !response.headers.traceresponse)
    check('nobody gets /metrics, since a caller on this machine may be a proxy', (await client.call('GET', '/metrics')).status === 404)
    check('and the log is text', /^\d{4}-\d\d-\d\dT[\d:]{8}\.\d{3}Z info recovered/m.test(server.output), server.output)
  } finally {
    client.close()
    await server.stop()
  }
}

export async function drill(check) {
  const folder = newFolder('telemetry')
  const collector = await openCollector()
  try {
    importLine(folder, { seats: 100 })
    const data = join(folder, 'data')
    await allOn(check, data, collector)
    await allOff(check, data)
    const withPassword = collector.url.replace('//', '//user:SECRET@')
    for (const [option, value] of [['--log-format', 'xml'], ['--otlp', withPassword], ['--otlp-sample', 'nan'], ['--otlp-sample', '2'], ['--metrics-listen', '9464']]) {
      const { code, err } = run('check', '--data', data, option, value)
      check(`a bad ${option} is a usage error`, code === 2 && err.includes(option) && !err.includes('SECRET'), err)
    }
  } finally {
    collector.server.close()
    removeFolder(folder)
  }
}

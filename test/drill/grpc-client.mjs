// gRPC clients for the drills: Python's grpcio for ordinary calls, and bare HTTP/2 for malformed ones.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync } from 'node:fs'
import http2 from 'node:http2'
import { connect } from 'node:net'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { setImmediate } from 'node:timers/promises'

const protos = new URL('../../proto', import.meta.url).pathname
const script = new URL('python/grpc_client.py', import.meta.url).pathname

/** Compiles the public proto files into `folder`, as a user of the API would. */
export function compileProtos(folder) {
  const out = join(folder, 'services.pb')
  const ours = readdirSync(join(protos, 'chepiao/v1')).map((name) => `chepiao/v1/${name}`)
  const standard = ['health/v1/health', 'reflection/v1/reflection', 'reflection/v1alpha/reflection'].map((name) => `grpc/${name}.proto`)
  execFileSync('bash', [join(protos, '../tools/grpc-protos/install.sh'), folder])
  execFileSync('protoc', ['-I', protos, '-I', folder, '--include_imports', '-o', out, ...ours, ...standard])
  return out
}

export const shown = (value) => JSON.stringify(value).slice(0, 600)
export const failed = (outcome, status, code) => outcome.status === status && outcome.problem?.code === code
export const passenger = (n) => ({ name: `旅客 ${n}`, document_type: 'DOCUMENT_TYPE_PASSPORT', document_number: `E${10_000_000 + n}`, type: 'PASSENGER_TYPE_ADULT' })
export const hold = (departure, n, more) => ({ legs: [{ departure_id: departure, from_station: 'S0', to_station: 'S2', seat_class: 'second', ...more }], passengers: [passenger(n)] })
export const sandbox = (id) => ({ order_id: id, method: 'PAYMENT_METHOD_SANDBOX' })

// The paths of the members of an HTTP response that protobuf's JSON of a message lacks or changes.
export function lost(http, grpc, path = '') {
  if (http !== null && typeof http === 'object') {
    return Object.entries(http).flatMap(([name, value]) => lost(value, grpc?.[name.replace(/_(.)/g, (_, c) => c.toUpperCase())], `${path}/${name}`))
  }
  if (grpc === undefined) return http ? [path] : []
  return String(grpc) === String(http) || String(grpc).endsWith(`_${String(http).toUpperCase()}`) ? [] : [path]
}

export const grpcPortOf = (server) => Number(server.output.match(/gRPC +\S+:(\d+)/)[1])

export class GrpcClient {
  constructor(descriptors, address, rootCertificate) {
    this.process = spawn('/usr/bin/python3', ['-B', script, descriptors, address, ...(rootCertificate ? [rootCertificate] : [])], { stdio: ['pipe', 'pipe', 'inherit'] })
    this.lines = createInterface(this.process.stdout)[Symbol.asyncIterator]()
  }

  /** {status, body, metadata}, or {status, text, number, problem, metadata}. One call at a time. */
  async call(name, request = {}, { token, key, metadata = [], timeout = 60 } = {}) {
    const entries = [...(token ? [['authorization', `Bearer ${token}`]] : []), ...(key ? [['idempotency-key', key]] : []), ...metadata]
    const method = name.startsWith('grpc.') ? name : `chepiao.v1.${name}`
    this.process.stdin.write(`${JSON.stringify({ method, request, metadata: entries, timeout })}\n`)
    const { value, done } = await this.lines.next()
    if (done) throw new Error(`the Python client ended during ${name}`)
    return JSON.parse(value)
  }

  close() {
    this.process.kill()
  }
}

const uint32 = (n) => Buffer.from(n.toString(16).padStart(8, '0'), 'hex')
const requestHeaders = (path) => ({ ':method': 'POST', ':scheme': 'http', ':authority': '127.0.0.1', ':path': path, 'content-type': 'application/grpc', te: 'trailers' })

/** Makes a call whose message is `bytes`, or never comes. Returns "STATUS CODE". */
export async function rawCall(port, path, bytes) {
  const session = http2.connect(`http://127.0.0.1:${port}`)
  const stream = session.request(requestHeaders(path)).resume()
  const seen = {}
  for (const event of ['response', 'trailers']) stream.on(event, (fields) => Object.assign(seen, fields))
  if (bytes) stream.end(Buffer.concat([Buffer.of(0), uint32(bytes.length), bytes]))
  await once(stream, 'close')
  await setImmediate() // Node's HTTP/2 can loop forever when a session ends inside one of its callbacks
  session.close()
  return `${seen['grpc-status']} ${seen['chepiao-code']}`
}

/** Starts `count` calls on one connection, and sends no message. Written as frames, which takes no time. */
export function openSilentCalls(port, path, count) {
  const [HEADERS, SETTINGS, END_HEADERS] = [1, 4, 4]
  const frame = (type, flags, stream, payload) => Buffer.concat([uint32(payload.length).subarray(1), Buffer.of(type, flags), uint32(stream), payload])
  const literal = (text) => Buffer.concat([Buffer.of(text.length), Buffer.from(text)])
  const fields = Buffer.concat(Object.entries(requestHeaders(path)).flatMap(([name, value]) => [Buffer.of(0), literal(name), literal(value)]))
  const calls = Array.from({ length: count }, (_, i) => frame(HEADERS, END_HEADERS, 2 * i + 1, fields))
  const socket = connect(port, '127.0.0.1').resume()
  socket.write(Buffer.concat([Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'), frame(SETTINGS, 0, 0, Buffer.alloc(0)), ...calls]))
  return socket
}

// A mock GTFS Realtime provider, and a reader of the protobuf wire format. Messages are objects keyed by the standard's field numbers.
import { once } from 'node:events'
import http from 'node:http'

function varint(value) {
  const bytes = []
  let rest = BigInt.asUintN(64, BigInt(value))
  for (; rest > 127n; rest >>= 7n) bytes.push(Number(rest & 127n) | 128)
  return Buffer.from([...bytes, Number(rest)])
}

function encode(message) {
  return Buffer.concat(Object.entries(message).flatMap(([field, values]) => [values ?? []].flat().flatMap((value) => {
    if (typeof value === 'number') return [varint(field << 3), varint(value)]
    const bytes = typeof value === 'string' ? Buffer.from(value) : encode(value)
    return [varint((field << 3) | 2), varint(bytes.length), bytes]
  })))
}

// One level: for each field number, a list of numbers or buffers.
export function decode(bytes) {
  const fields = {}
  let at = 0
  const number = () => {
    for (let value = 0n, shift = 0n; ; shift += 7n) {
      value += BigInt(bytes[at] & 127) << shift
      if (!(bytes[at++] > 127)) return Number(BigInt.asIntN(64, value))
    }
  }
  while (at < bytes.length) {
    const tag = number()
    const value = number()
    ;(fields[tag >> 3] ??= []).push((tag & 7) === 2 ? bytes.subarray(at, (at += value)) : value)
  }
  return fields
}

const trip = ({ id, start, date, relationship, route, direction }) => ({ 1: id, 2: start, 3: date?.replaceAll('-', ''), 4: relationship, 5: route, 6: direction })
const translated = (texts) => texts && { 1: Object.entries(texts).map(([language, text]) => ({ 1: text, 2: language })) }

// `delay` and `time` are those of the departure.
const stopUpdate = ({ sequence, arrivalDelay, delay, time, id, relationship, platform }) => (
  { 1: sequence, 2: arrivalDelay === undefined ? undefined : { 1: arrivalDelay }, 3: { 1: delay, 2: time }, 4: id, 5: relationship, 6: platform && { 1: platform } })

export const tripUpdate = ({ stops = [], delay, copy, ...which }) => ({
  3: { 1: trip(which), 2: stops.map(stopUpdate), 5: delay, 6: copy && { 1: copy.id, 2: copy.date.replaceAll('-', ''), 3: copy.start } },
})

export const alert = ({ header, description, url, severity, until, stop, route, agency, type, direction }) => ({
  5: { 1: until && { 2: until }, 5: { 1: agency, 2: route, 3: type, 5: stop, 6: direction }, 8: translated(url), 10: translated(header), 11: translated(description), 14: severity },
})

export const feedMessage = (header, entities) => encode({ 1: { 1: '2.0', ...header }, 2: entities.map((each, index) => ({ 1: `e${index}`, ...each })) })

export class RealtimeFeed {
  entities = []
  // In seconds since 1970; undefined: the present.
  timestamp = undefined
  // [status, body] to answer with instead of the feed.
  failure = undefined
  requests = []

  async start() {
    this.server = http.createServer((request, response) => {
      this.requests.push(request.headers)
      const header = { 3: this.timestamp ?? Math.floor(Date.now() / 1000) }
      const [status, body] = this.failure ?? [200, feedMessage(header, this.entities)]
      response.writeHead(status).end(body)
    })
    await once(this.server.listen(0, '127.0.0.1'), 'listening')
    this.url = `http://127.0.0.1:${this.server.address().port}/feed`
    return this
  }

  stop() {
    this.server.close()
  }
}

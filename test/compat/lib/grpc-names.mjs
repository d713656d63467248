// The names of the gRPC API, read from the running server by reflection. The numbers are fields of descriptor.proto and reflection.proto.
import { once } from 'node:events'
import http2 from 'node:http2'
import { setImmediate } from 'node:timers/promises'
import { grpcPortOf } from '../../drill/grpc-client.mjs'
import { Message } from './protobuf.mjs'
import { timeout } from './wait.mjs'

const reflectionPath = '/grpc.reflection.v1.ServerReflection/ServerReflectionInfo'
const requestField = { fileContainingSymbol: 4, listServices: 7 }
const scalarTypes = [
  undefined, 'double', 'float', 'int64', 'uint64', 'int32', 'fixed64', 'fixed32', 'bool', 'string',
  'group', 'message', 'bytes', 'uint32', 'enum', 'sfixed32', 'sfixed64', 'sint32', 'sint64',
]
const repeatedLabel = 3

// `text` is ASCII and shorter than 126 bytes, so each length fits one byte.
async function reflect(session, field, text) {
  const request = Buffer.concat([Buffer.of((field << 3) | 2, text.length), Buffer.from(text)])
  const stream = session.request({ ':method': 'POST', ':path': reflectionPath, 'content-type': 'application/grpc', te: 'trailers' })
  const parts = []
  stream.on('data', (part) => parts.push(part)).end(Buffer.concat([Buffer.of(0, 0, 0, 0, request.length), request]))
  await once(stream, 'close', { signal: AbortSignal.timeout(timeout) })
  if (parts.length === 0) throw new Error(`no reflection response for "${text}"`)
  return new Message(Buffer.concat(parts).subarray(5))
}

function enumNames(scope, type) {
  const name = `${scope}.${type.string(1)}`
  return [`enum ${name}`, ...type.messages(2).map((value) => `value ${name}.${value.string(1)} = ${value.integer(2)}`)]
}

function messageNames(scope, type) {
  const name = `${scope}.${type.string(1)}`
  const typeOf = (field) => `${field.integer(4) === repeatedLabel ? 'repeated ' : ''}${field.string(6).slice(1) || scalarTypes[field.integer(5)]}`
  return [
    `message ${name}`,
    ...type.messages(2).map((field) => `field ${name}.${field.string(1)} = ${field.integer(3)} ${field.integer(17) ? 'optional ' : ''}${typeOf(field)}`),
    ...type.messages(3).flatMap((nested) => messageNames(name, nested)),
    ...type.messages(4).flatMap((nested) => enumNames(name, nested)),
  ]
}

function methodNames(scope, service) {
  const side = (method, type, isStream) => `(${method.integer(isStream) ? 'stream ' : ''}${method.string(type).slice(1)})`
  return service.messages(2).map((method) => `rpc ${scope}.${service.string(1)}.${method.string(1)} ${side(method, 2, 5)} returns ${side(method, 3, 6)}`)
}

function fileNames(file) {
  const scope = file.string(2)
  // The standard health and reflection definitions come from a system package, which may change them.
  if (!scope.startsWith('chepiao.')) return []
  return [
    ...file.messages(4).flatMap((type) => messageNames(scope, type)),
    ...file.messages(5).flatMap((type) => enumNames(scope, type)),
    ...file.messages(6).flatMap((service) => methodNames(scope, service)),
  ]
}

export async function grpcNames(server) {
  await server.process.prints(/gRPC +\S+:\d+\s/)
  const session = http2.connect(`http://127.0.0.1:${grpcPortOf(server.process)}`)
  await once(session, 'connect')
  try {
    const names = []
    const [list] = (await reflect(session, requestField.listServices, '*')).messages(6)
    for (const service of list.messages(1).map((each) => each.string(1))) {
      const [files] = (await reflect(session, requestField.fileContainingSymbol, service)).messages(4)
      names.push(`service ${service}`, ...files.messages(1).flatMap(fileNames))
    }
    return names
  } finally {
    await setImmediate() // Node's HTTP/2 can loop forever when a session ends inside one of its callbacks
    session.close()
  }
}

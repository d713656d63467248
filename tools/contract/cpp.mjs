// The generated C++: a header for each area and struct, and the rows of the route and permission tables.
import { lookUp } from './source.mjs'
import { Structs, includesFor, initializer, pascalCase } from './structs.mjs'

/**
 * @typedef {import('./source.mjs').Node} Node
 * @typedef {import('./source.mjs').Contract} Contract
 */

const usualBodyLimit = 64 * 1024
const json = 'application/json'
const quoted = JSON.stringify

/** @param {Node} operation @returns {[string, Node][]} */
const successes = (operation) => Object.entries(operation.responses).filter(([status]) => status < 300)

/** @param {Node} operation @returns {string} */
function routeRow(operation) {
  const named = (type, value) => (value && value !== 'none' ? `${type}::${value}` : undefined)
  return `${initializer({
    id: quoted(operation.id),
    method: quoted(operation.method),
    pattern: quoted(operation.path),
    access: `access_rule::${operation.scheme === 'bearer' ? operation.access : 'anyone'}`,
    priority: named('urgency', operation.priority),
    rate_limit: named('errand', operation.rateLimit),
    scores_risk: operation.scoresRisk,
    audit: named('audit_mode', operation.audit),
    pool: named('pool_name', operation.pool),
    queue_priority: named('urgency', operation.queuePriority ?? operation.priority),
    body_max: operation.bodyLimit ?? (operation.body && usualBodyLimit),
    is_body_required: operation.body?.required && !operation.body['x-unchecked']?.includes('required'),
    status: successes(operation)[0][0],
    cache: named('cache_rule', operation.cache),
    has_envelope: JSON.stringify(operation.responses.default ?? '').includes('SignedAnswer') || undefined,
  })},\n`
}

/** @param {Node} operation @returns {string} */
function permissionRow({ id, permission: { zh, en, roles, scoped, ...unknown } }) {
  if (!zh || !en || !roles || Object.keys(unknown).length > 0) throw new Error(`operation ${id}: a permission has zh, en, roles and perhaps scoped`)
  const holders = roles.includes('customer') ? roles : ['administrator', ...roles]
  return `{${quoted(id)}, ${quoted(zh)}, ${quoted(en)}, role_bits({${holders.join(', ')}}), permission_row::reach::${scoped ? 'part' : 'whole'}},\n`
}

/** @param {Node} operation @param {Contract} contract @param {Structs} structs @returns {string} */
function operationType(operation, contract, structs) {
  const name = pascalCase(operation.id)
  const sharing = operation.queryName ? contract.operations.filter((each) => each.queryName === operation.queryName) : [operation]
  const query = sharing.flatMap((each) => each.parameters ?? [])
    .map((each) => (typeof each === 'string' ? lookUp(contract.parameters, each) : each)).filter((each) => each.in === 'query')
  const body = operation.body?.content[json]?.schema
  const results = new Set(successes(operation).flatMap(([status, { content }], i) => (content ? Object.entries(content) : [[]])
    .map(([type, media]) => (type === json ? structs.typeOf(media.schema ?? {}, `${name}Result${i ? status : ''}`) : type ? 'http::response' : 'void'))))
  return `struct ${operation.id} {
  static constexpr auto kId = "${operation.id}";
  using query = ${query.length > 0 ? structs.queryType(operation.queryName ?? `${name}Query`, query) : 'void'};
  using body = ${body ? structs.typeOf(body, `${name}Body`) : 'void'};
  using response = ${results.size === 1 && operation.cache !== 'by_handler' ? `${[...results][0]};` : `http::response;  // ${[...results].join(', ')}`}
};
`
}

/** @param {Contract} contract @returns {Map<string, string>} the files, by their path below contract/ */
export function cppFiles(contract) {
  const structs = new Structs(contract.schemas)
  for (const name of Object.keys(contract.schemas)) structs.typeOf({ $ref: name }, name)
  // tools/lint/changes.mjs follows this line like an include.
  const origin = (area) => `// Source: "openapi/areas/${area.name}.yaml"\n`
  const files = new Map()
  for (const area of contract.areas) {
    const code = area.operations.map((each) => operationType(each, contract, structs)).join('\n')
    files.set(`${area.name}.h`, `${origin(area)}#pragma once\n\n${includesFor(code)}#include "platform/http_server/server.h"\n`
      + `#include "server/contract/values.h"\n\nnamespace chepiao::api::op {\n\n${code}\n}\n`)
  }
  for (const [name, text] of structs.headers) {
    const area = contract.areas.find((each) => each.schemas.includes(name))
    files.set(`schemas/${name}.h`, (area ? origin(area) : '') + text)
  }
  files.set('operations.inc', contract.operations.map(routeRow).join(''))
  files.set('permissions.inc', contract.operations.filter((each) => each.permission).map(permissionRow).join(''))
  return files
}

// The API contract as people write it (openapi/README.md), read and checked.
import { readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'

/**
 * @typedef {Record<string, any>} Node a part of an OpenAPI document
 * @typedef {{ name: string, operations: Node[], schemas: string[] }} Area
 * @typedef {{ root: Node, areas: Area[], operations: Node[], schemas: Node, parameters: Node, sentences: Node, groups: Node }} Contract
 */

const operationKeys = new Set(['route', 'tag', 'summary', 'description', 'access', 'permission', 'freshSignIn', 'priority', 'rateLimit',
  'scoresRisk', 'audit', 'pool', 'queuePriority', 'bodyLimit', 'cache', 'askedAgain', 'parameters', 'queryName', 'body', 'responses', 'errors'])
const schemes = { public: null, signature: 'signature', guest: 'bearer', account: 'bearer', person: 'bearer' }

/** @param {Node} table @param {string} name @returns {Node} */
export function lookUp(table, name) {
  if (!Object.hasOwn(table, name)) throw new Error(`the contract does not define ${name}`)
  return table[name]
}

/** Spells out the short forms of a body or response. @param {string | Node} given @returns {Node} */
function withContent(given) {
  const { schema, ...rest } = typeof given === 'string' ? { required: true, schema: given } : given
  if (!schema) return rest
  return { ...rest, content: { 'application/json': { schema: typeof schema === 'string' ? { $ref: schema } : schema }, ...rest.content } }
}

/** @param {string} id @param {Node} given @returns {Node} */
function operationOf(id, given) {
  const fail = (message) => { throw new Error(`operation ${id}: ${message}`) }
  for (const key of Object.keys(given)) if (!operationKeys.has(key)) fail(`unknown key ${key}`)
  for (const key of ['route', 'tag', 'pool', 'responses']) if (!given[key]) fail(`${key} is missing`)
  const access = given.access ?? 'account'
  const scheme = lookUp(schemes, access)
  if (scheme === 'bearer' && !given.permission) fail('give it a permission, or `access: public`')
  if (access === 'public' && given.permission) fail('a public operation has no permission')
  const [method, path] = given.route.split(' ')
  const responses = Object.fromEntries(Object.entries(given.responses).map(([status, each]) => [status, withContent(each)]))
  return { ...given, id, method, path, access, scheme, responses, body: given.body && withContent(given.body) }
}

/** @param {string} folder @returns {Contract} */
export function readContract(folder) {
  const read = (file) => {
    try {
      return parse(readFileSync(join(folder, file), 'utf8'), { merge: true, maxAliasCount: -1 })
    } catch (error) {
      throw new Error(`${file}: ${error.message}`, { cause: error })
    }
  }
  const defined = new Set()
  const define = (name) => {
    if (defined.has(name)) throw new Error(`${name} is defined twice`)
    defined.add(name)
  }
  const root = read('contract.yaml')
  for (const file of readdirSync(join(folder, 'areas'))) {
    if (file.endsWith('.yaml') && !root.areas.includes(file.slice(0, -5))) throw new Error(`contract.yaml does not list areas/${file}`)
  }
  const schemas = {}
  const areas = root.areas.map((name) => {
    const area = read(`areas/${name}.yaml`)
    const operations = Object.entries(area.operations ?? {}).map(([id, each]) => operationOf(id, { ...area.defaults, ...each }))
    const names = Object.keys(area.schemas ?? {})
    operations.flatMap(({ id, route }) => [id, route]).concat(names).forEach(define)
    Object.assign(schemas, area.schemas)
    return { name, operations, schemas: names }
  })
  for (const schema of Object.values(schemas).filter((each) => each['x-extends'])) {
    const base = lookUp(schemas, schema['x-extends'])
    Object.assign(schema, { required: [...base.required, ...schema.required], properties: { ...base.properties, ...schema.properties } })
  }
  return { root, areas, operations: areas.flatMap((area) => area.operations), schemas, parameters: root.parameters,
    sentences: read('audit-sentences.yaml'), groups: read('permission-groups.yaml') }
}

// The published OpenAPI document.
import { lookUp } from './source.mjs'

/** @typedef {import('./source.mjs').Node} Node */

// These direct the server's reader and writer, and say nothing to a client.
const serverKeywords = new Set(['x-name', 'x-max-bytes', 'x-unchecked', 'x-empty', 'x-rendered', 'x-extends', 'x-unindexed'])

/** @param {Node} operation @param {Node} errors @returns {Node} */
function published(operation, errors) {
  const refusals = (operation.errors ?? []).map((name) => [lookUp(errors, name).status, { $ref: `#/components/responses/${name}` }])
  return {
    operationId: operation.id,
    tags: [operation.tag],
    summary: operation.summary,
    description: operation.description,
    'x-asked-again': operation.askedAgain,
    security: operation.scheme ? [{ [operation.scheme]: [] }] : [],
    parameters: operation.parameters?.map((each) => (typeof each === 'string' ? { $ref: `#/components/parameters/${each}` } : each)),
    requestBody: operation.body,
    responses: { ...operation.responses, ...Object.fromEntries(refusals) },
  }
}

/** @param {import('./source.mjs').Contract} contract @returns {string} */
export function openApiText({ root, operations, schemas, parameters }) {
  const paths = {}
  for (const each of operations) (paths[each.path] ??= {})[each.method.toLowerCase()] = published(each, root.errors)
  const responses = Object.fromEntries(Object.entries(root.errors).map(([name, each]) => [name, { ...each, status: undefined }]))
  const { openapi, info, servers, tags, securitySchemes } = root
  const document = { openapi, info, servers, tags, paths, components: { securitySchemes, parameters, responses, schemas } }
  return `${JSON.stringify(document, (key, value) => {
    if (serverKeywords.has(key)) return undefined
    if (key.startsWith('x-') && key !== 'x-asked-again') throw new Error(`unknown keyword ${key}`)
    return key === '$ref' && !value.startsWith('#') ? `#/components/schemas/${value}` : value
  }, 2)}\n`
}

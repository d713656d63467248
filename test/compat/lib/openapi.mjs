// The names in an OpenAPI document, as lines. References are resolved, so that renaming a schema changes nothing.
const methods = ['get', 'post', 'put', 'patch', 'delete']

function resolve(document, node) {
  return node?.$ref ? resolve(document, node.$ref.split('/').slice(1).reduce((parent, key) => parent[key], document)) : node
}

// "orders[].status" for a field, "orders[].status=RESERVED" for a value of an enumeration.
export function fieldsOf(document, node, path = '', parents = []) {
  const schema = resolve(document, node)
  if (typeof schema !== 'object' || parents.includes(schema)) return []
  const below = (child, childPath) => fieldsOf(document, child, childPath, [...parents, schema])
  return [
    ...(schema.enum ?? []).map((value) => `${path}=${value}`),
    ...[schema.allOf, schema.oneOf, schema.anyOf].flatMap((choices) => choices ?? []).flatMap((choice) => below(choice, path)),
    ...below(schema.items, `${path}[]`),
    ...below(schema.additionalProperties, `${path}.*`),
    ...Object.entries(schema.properties ?? {}).flatMap(([name, child]) => {
      const childPath = path ? `${path}.${name}` : name
      return [childPath, ...below(child, childPath)]
    }),
  ]
}

function operationsOf(document) {
  return Object.entries(document.paths).flatMap(([path, item]) =>
    methods.filter((method) => item[method]).map((method) => ({
      ...item[method],
      route: `${method.toUpperCase()} ${path}`,
      parameters: [...(item.parameters ?? []), ...(item[method].parameters ?? [])].map((parameter) => resolve(document, parameter)),
    })))
}

const problemOf = (document) => resolve(document, document.paths['/api/v1/orders'].post.responses['409'] ?? document.paths['/api/v1/orders'].post.responses.default).content['application/problem+json'].schema

export const documentedRoutes = (document) => operationsOf(document).map(({ route }) => route)

export const errorCodes = (document) => resolve(document, resolve(document, problemOf(document)).properties.code).enum

export function documentedFields(document) {
  // Every operation refuses with the same problem details, which are listed once.
  const bodyFields = (body) => Object.entries(resolve(document, body)?.content ?? {})
    .filter(([type]) => type !== 'application/problem+json')
    .flatMap(([, { schema }]) => fieldsOf(document, schema))
  const problem = fieldsOf(document, problemOf(document)).filter((field) => !field.startsWith('code=')).map((field) => `problem ${field}`)
  return problem.concat(operationsOf(document).flatMap(({ route, parameters, requestBody, responses }) => [
    ...parameters.filter((parameter) => parameter.in !== 'path')
      .flatMap(({ name, schema, in: place }) => [name, ...fieldsOf(document, schema, name)].map((field) => `${place} ${field}`)),
    ...bodyFields(requestBody).map((field) => `request ${field}`),
    ...Object.entries(responses).filter(([status]) => status.startsWith('2')).flatMap(([status, response]) => bodyFields(response).map((field) => `${status} ${field}`)),
  ].map((line) => `${route} ${line}`)))
}

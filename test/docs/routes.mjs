// A check that the operations of the API which a page names are in the contract.
import { read } from '../../tools/reference/repository.mjs'

const operations = Object.entries(JSON.parse(read('openapi/chepiao.json')).paths)
  .flatMap(([path, methods]) => Object.keys(methods).map((method) => ({ method: method.toUpperCase(), segments: path.split('/') })))

// A page may give an example in the place of a parameter.
const fits = (segments, named) => segments.length === named.length && segments.every((segment, i) => segment === named[i] || segment.startsWith('{'))

export function unknownRoutes(page, markdown = read(page)) {
  return [...markdown.matchAll(/`(GET|POST|PUT|PATCH|DELETE) (\/api\/v1\/[^`?\s]+)/g)]
    .filter(([, method, path]) => !operations.some((each) => each.method === method && fits(each.segments, path.split('/'))))
    .map(([, method, path]) => `no operation ${method} ${path}`)
}

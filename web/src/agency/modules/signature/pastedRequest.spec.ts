import { expect, it } from 'vitest'
import { parseRequest, splitAtByte } from './pastedRequest'

const body = '{"name":"张三 \\"A\\""}'
const expected = { method: 'POST', target: '/api/book_pnr?a=1', headers: [['X-CP-Key', 'ak:1'], ['Content-Type', 'application/json']], body }

it.each([
  `POST /api/book_pnr?a=1 HTTP/1.1\nX-CP-Key: ak:1\nContent-Type: application/json\n\n${body}\n`,
  `\npost https://example.org:8443/api/book_pnr?a=1\r\nX-CP-Key:ak:1\r\n\r\n${body}`,
  `curl 'https://example.org/api/book_pnr?a=1' \\\n  -H "X-CP-Key: ak:1" --header 'Content-Type: application/json' --data-raw '${body}'`,
  `$ curl -XPOST -H'X-CP-Key: ak:1' --json "${body.replace(/["\\]/g, '\\$&')}" http://example.org/api/book_pnr?a=1`,
])('reads %s', (pasted) => expect(parseRequest(pasted)).toEqual(expected))

it('keeps a final line break that Content-Length counts', () => {
  expect(parseRequest('POST /x\nContent-Length: 3\n\n{}\n')?.body).toBe('{}\n')
})

it('reads bare parameters and URLs', () => {
  expect(parseRequest(' {"sign":"A"} ')).toMatchObject({ body: '{"sign":"A"}', headers: [['Content-Type', 'application/json']] })
  expect(parseRequest('from=PEK&sign=A')?.headers).toEqual([['Content-Type', 'application/x-www-form-urlencoded']])
  expect(parseRequest('https://example.org/api/task_status?sign=A')).toMatchObject({ method: 'GET', target: '/api/task_status?sign=A' })
})

it.each(['', 'hello', 'curl --help'])('finds no request in "%s"', (pasted) => expect(parseRequest(pasted)).toBeUndefined())

it('splits between characters, not within one', () => {
  expect(splitAtByte('a=张三', 6)).toEqual(['a=张', '三'])
  expect(splitAtByte('ab', 2)).toEqual(['ab', ''])
})

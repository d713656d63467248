// Reads a request as people paste it: raw HTTP, a curl command, a URL, or only the parameters.

export interface PastedRequest {
  method: string
  target: string
  headers: [string, string][]
  body: string
}

const formType = 'application/x-www-form-urlencoded'
const targetOf = (url: string): string => url.replace(/^https?:\/\/[^/?]*/i, '') || '/'

function headerOf(line: string): [string, string] {
  const [name = '', ...value] = line.split(':')
  return [name.trim(), value.join(':').trim()]
}

const valueOf = (headers: [string, string][], wanted: string): string | undefined => headers.find(([name]) => name.toLowerCase() === wanted)?.[1]

function withContentType(request: PastedRequest, type: string): PastedRequest {
  const isNeeded = request.body !== '' && valueOf(request.headers, 'content-type') === undefined
  return isNeeded ? { ...request, headers: [...request.headers, ['Content-Type', type]] } : request
}

const guessedType = (body: string): string => (body.trimStart().startsWith('{') ? 'application/json' : formType)

function fromHttp(text: string): PastedRequest | undefined {
  const [, head = text, rest = ''] = /^([\s\S]*?)\r?\n[ \t]*\r?\n([\s\S]*)$/.exec(text) ?? []
  const [first = '', ...lines] = head.trimEnd().split(/\r?\n/)
  const [, method, url] = /^(GET|POST|PUT|DELETE) +(\S+)/i.exec(first) ?? []
  if (!method || !url) return undefined
  const headers = lines.map(headerOf)
  // A line break after the body comes from copying, unless Content-Length counts it.
  const isExact = String(new TextEncoder().encode(rest).length) === valueOf(headers, 'content-length')
  const body = isExact ? rest : rest.replace(/[\r\n]+$/, '')
  return withContentType({ method: method.toUpperCase(), target: targetOf(url), headers, body }, guessedType(body))
}

// Splits a command as a POSIX shell does, without expanding anything.
function shellWords(command: string): string[] {
  const words = command.replace(/[\\^]\r?\n/g, ' ').match(/(?:'[^']*'|"(?:\\[\s\S]|[^"\\])*"|\\.|[^\s'"\\])+/g) ?? []
  return words.map((word) =>
    word.replace(/'([^']*)'|"((?:\\[\s\S]|[^"\\])*)"|\\(.)/g, (_, single?: string, double?: string, escaped?: string) => single ?? double?.replace(/\\(["\\$`])/g, '$1') ?? escaped ?? ''),
  )
}

function fromCurl(command: string): PastedRequest | undefined {
  const words = shellWords(command).flatMap((word) => /^(-[XHd])([\s\S]+)$/.exec(word)?.slice(1) ?? [word])
  const after = (option: RegExp): string[] => words.filter((_, index) => option.test(words[index - 1] ?? ''))
  const url = words.find((word) => /^https?:\/\//i.test(word))
  if (!url) return undefined
  const body = after(/^(-d|--data(-raw|-binary)?|--json)$/).join('&')
  const method = after(/^(-X|--request)$/)[0] ?? (body ? 'POST' : 'GET')
  return withContentType({ method, target: targetOf(url), headers: after(/^(-H|--header)$/).map(headerOf), body }, words.includes('--json') ? 'application/json' : formType)
}

export function parseRequest(pasted: string): PastedRequest | undefined {
  const text = pasted.trimStart()
  if (/^(\$ )?curl(\.exe)?\s/.test(text)) return fromCurl(text)
  const line = text.trimEnd()
  if (/^(https?:\/\/|\/)\S+$/i.test(line)) return { method: 'GET', target: targetOf(line), headers: [], body: '' }
  // Parameter signatures do not cover the path, so any will do.
  if (/^(\{|\w+=)/.test(line)) return withContentType({ method: 'POST', target: '/api/query_av', headers: [], body: line }, guessedType(line))
  return fromHttp(text)
}

// Splits a text before the character that holds this byte of its UTF-8.
export function splitAtByte(text: string, offset: number): [string, string] {
  const same = new TextDecoder().decode(new TextEncoder().encode(text).subarray(0, offset), { stream: true })
  return [same, text.slice(same.length)]
}

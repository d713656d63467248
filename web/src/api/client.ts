import { noteServerDate } from './clock'
import { ApiError, networkProblem, problemOf, unexpectedProblem } from './problem'

type Query = Record<string, string | number | undefined>

interface Call {
  query?: Query
  body?: unknown
  // Present on everything that changes something; it makes sending again safe.
  key?: string
  // For who is signed in or not: the session stays out of it.
  anonymous?: boolean
  signal?: AbortSignal
  answer?: string // to a challenge
  ifMatch?: string
}

const root = '/api/v1'
const retryDelaysMs = [300, 900]

interface SessionSource {
  // Renewed before, if it was about to end.
  token: () => Promise<string | undefined>
  // The API does not take this token. True: there is another one now; else nobody is signed in any more.
  renewed: (rejected: string) => Promise<boolean>
}

let admission: () => string | undefined = () => undefined

let session: SessionSource = { token: async () => undefined, renewed: async () => false }

export function connectSession(source: SessionSource) {
  session = source
}

interface GuestSource {
  // The guest token to send in place of the session's, if the request is a guest's.
  tokenFor: (method: string, path: string) => string | undefined
  // The token has placed or changed an order, and opens the result.
  created: (token: string, orderId: string) => void
  rejected: (token: string, path: string) => void
}

let guests: GuestSource | undefined
// A challenge belongs to whoever was asked for it.
let challengedGuest: string | undefined

export function connectGuest(source: GuestSource): void {
  guests = source
}

// Who behaves like a program is asked to show something: what is sent along with the request then.
let solveChallenge: () => Promise<string | undefined> = async () => undefined

export function connectChallenges(solve: () => Promise<string | undefined>) {
  solveChallenge = solve
}

// By this name the service tells apart the people behind one address; it has no meaning beyond.
const deviceKey = 'chepiao.device'

export async function nameDevice(): Promise<void> {
  if (localStorage.getItem(deviceKey)) return
  const named = await post<{ device_id: string }>('/devices', undefined).catch(() => undefined)
  if (named) localStorage.setItem(deviceKey, named.device_id)
}

// What shows that this buyer was let in to a sale with a waiting room.
export function connectAdmission(read: () => string | undefined) {
  admission = read
}

export const get = <Result>(path: string, query?: Query, signal?: AbortSignal) =>
  json<Result>('GET', path, { query, signal })

export const post = <Result>(path: string, body: unknown, key?: string, signal?: AbortSignal) =>
  json<Result>('POST', path, { body, key, signal })

// Sent twice it changes nothing more.
export const put = <Result>(path: string, body: unknown) => json<Result>('PUT', path, { body })

// To get a session, not by one.
export const postAnonymously = <Result>(path: string, body?: unknown) => json<Result>('POST', path, { body, anonymous: true })

export const patch = <Result>(path: string, body: unknown) => json<Result>('PATCH', path, { body })

export async function getText(path: string): Promise<string> {
  return read((await send('GET', path, {})).text())
}

export async function getBlob(path: string, query?: Query): Promise<Blob> {
  return read((await send('GET', path, { query })).blob())
}

// The body of a response that goes on, such as an event stream.
export async function getStream(path: string, signal: AbortSignal): Promise<ReadableStream<Uint8Array>> {
  const { body } = await send('GET', path, { signal })
  if (!body) throw new ApiError(unexpectedProblem)
  return body
}

// One page of a file, and the cursor of the next page if there is one.
export async function getTextPage(path: string, query?: Query) {
  const response = await send('GET', path, { query })
  return { text: await read(response.text()), next: response.headers.get('next-cursor') ?? undefined }
}

export const remove = <Result = undefined>(path: string) => json<Result>('DELETE', path, {})

// A change that takes effect only while the resource has this ETag. It is never sent twice, because
// a repeat of a change that arrived would be refused as a conflict.
export const changeIfMatch = <Result>(method: string, path: string, ifMatch: string | undefined, call: Pick<Call, 'query' | 'body'> = {}) =>
  json<Result>(method, path, { ...call, ifMatch })

interface Upload extends Pick<Call, 'query' | 'ifMatch' | 'signal'> {
  onProgress: (fraction: number) => void
}

// Sends a file with PUT. fetch cannot report how much of a body has been sent.
export async function putFile<Result>(path: string, file: Blob, upload: Upload, isSecondTry = false): Promise<Result> {
  const bearer = await session.token()
  const response = await new Promise<Response>((resolve, reject) => {
    const xhr = new XMLHttpRequest()
    xhr.open('PUT', url(path, upload.query))
    const headers = { ...headersOf(upload, bearer), 'content-type': file.type || 'application/octet-stream' }
    for (const [name, value] of Object.entries(headers)) xhr.setRequestHeader(name, value)
    xhr.upload.onprogress = ({ loaded, total }) => upload.onProgress(total ? loaded / total : 0)
    xhr.onload = () => resolve(new Response(xhr.responseText || null, { status: xhr.status }))
    xhr.onerror = () => reject(new ApiError(networkProblem))
    xhr.onabort = () => reject(upload.signal?.reason)
    upload.signal?.addEventListener('abort', () => xhr.abort())
    xhr.send(file)
  })
  if (response.ok) return read(response.json() as Promise<Result>)
  const problem = await problemOf(response)
  const wasRejected = problem.code === 'unauthenticated' && bearer !== undefined
  if (wasRejected && (await session.renewed(bearer)) && !isSecondTry) return putFile(path, file, upload, true)
  throw new ApiError(problem)
}

export function url(path: string, query: Query = {}): string {
  const given = Object.entries(query).filter((pair): pair is [string, string | number] => pair[1] !== undefined && pair[1] !== '')
  const search = new URLSearchParams(given.map(([name, value]) => [name, String(value)]))
  return root + path + (given.length ? `?${search}` : '')
}

async function json<Result>(method: string, path: string, call: Call): Promise<Result> {
  const response = await send(method, path, call)
  if (response.status === 204) return undefined as Result
  return read(response.json() as Promise<Result>, call.signal)
}

// A body can break off, or be no JSON, after good headers.
async function read<Body>(body: Promise<Body>, signal?: AbortSignal): Promise<Body> {
  try {
    return await body
  } catch (error) {
    if (signal?.aborted) throw error
    throw new ApiError(error instanceof SyntaxError ? unexpectedProblem : networkProblem)
  }
}

async function send(method: string, path: string, call: Call, isSecondTry = false): Promise<Response> {
  const guest = path === '/challenges' ? challengedGuest : guests?.tokenFor(method, path)
  const bearer = call.anonymous ? undefined : (guest ?? (await session.token()))
  const repeatable = !('ifMatch' in call) && (method !== 'POST' || call.key !== undefined)
  const response = await reach(url(path, call.query), request(method, call, bearer), repeatable)
  noteServerDate(response.headers.get('date'))
  const created = response.headers.get('location')?.match(/\/orders\/([^/]+)$/)?.[1]
  if (guest && created) guests?.created(guest, created)
  if (response.ok) return response
  const problem = await problemOf(response)
  const wasRejected = problem.code === 'unauthenticated' && bearer !== undefined
  if (wasRejected && guest) guests?.rejected(guest, path)
  // It was not done, so it may be asked again.
  else if (wasRejected && (await session.renewed(bearer)) && !isSecondTry) return send(method, path, call, true)
  if (problem.code === 'challenge_required' && !call.answer) {
    challengedGuest = guest
    const answer = await solveChallenge().finally(() => (challengedGuest = undefined))
    if (answer) return send(method, path, { ...call, answer })
  }
  throw new ApiError(problem)
}

function request(method: string, call: Call, bearer: string | undefined): RequestInit {
  return { method, headers: headersOf(call, bearer), signal: call.signal, body: call.body === undefined ? undefined : JSON.stringify(call.body) }
}

function headersOf({ body, key, answer, ifMatch }: Call, bearer: string | undefined): Record<string, string> {
  const headers: Record<string, string> = { accept: 'application/json, application/problem+json' }
  if (bearer) headers['authorization'] = `Bearer ${bearer}`
  const device = localStorage.getItem(deviceKey)
  if (device) headers['device-id'] = device
  if (answer) headers['challenge-answer'] = answer
  if (key) headers['idempotency-key'] = key
  const letIn = key && admission()
  if (letIn) headers['admission'] = letIn
  if (ifMatch) headers['if-match'] = ifMatch
  if (body !== undefined) headers['content-type'] = 'application/json'
  return headers
}

async function reach(address: string, init: RequestInit, repeatable: boolean): Promise<Response> {
  for (let attempt = 0; ; ++attempt) {
    const delay = repeatable ? retryDelaysMs[attempt] : undefined
    try {
      const response = await fetch(address, init)
      if (response.status !== 503 || delay === undefined) return response
    } catch (error) {
      if (init.signal?.aborted) throw error
      if (delay === undefined) throw new ApiError(networkProblem)
    }
    await new Promise((resolve) => setTimeout(resolve, delay))
  }
}

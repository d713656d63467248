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

// One page of a file, and the cursor of the next page if there is one.
export async function getTextPage(path: string, query?: Query) {
  const response = await send('GET', path, { query })
  return { text: await read(response.text()), next: response.headers.get('next-cursor') ?? undefined }
}

export const remove = <Result = undefined>(path: string) => json<Result>('DELETE', path, {})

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
  const bearer = call.anonymous ? undefined : await session.token()
  const repeatable = method !== 'POST' || call.key !== undefined
  const response = await reach(url(path, call.query), request(method, call, bearer), repeatable)
  noteServerDate(response.headers.get('date'))
  if (response.ok) return response
  const problem = await problemOf(response)
  const wasRejected = problem.code === 'unauthenticated' && bearer !== undefined
  // It was not done, so it may be asked again.
  if (wasRejected && (await session.renewed(bearer)) && !isSecondTry) return send(method, path, call, true)
  if (problem.code === 'challenge_required' && !call.answer) {
    const answer = await solveChallenge()
    if (answer) return send(method, path, { ...call, answer })
  }
  throw new ApiError(problem)
}

function request(method: string, { body, key, signal, answer }: Call, bearer: string | undefined): RequestInit {
  const headers: Record<string, string> = { accept: 'application/json, application/problem+json' }
  if (bearer) headers['authorization'] = `Bearer ${bearer}`
  const device = localStorage.getItem(deviceKey)
  if (device) headers['device-id'] = device
  if (answer) headers['challenge-answer'] = answer
  if (key) headers['idempotency-key'] = key
  const letIn = key && admission()
  if (letIn) headers['admission'] = letIn
  if (body !== undefined) headers['content-type'] = 'application/json'
  return { method, headers, signal, body: body === undefined ? undefined : JSON.stringify(body) }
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

// The API client: get('/orders/{id}', { path: { id } }). A call returns the response's body or throws an ApiError.
// openapi-fetch types the calls and fills in the paths. Its createClient is not used, because it accepts misspelt optional fields.
import { createFinalURL, defaultPathSerializer } from 'openapi-fetch'
import { noteServerDate } from './clock'
import type { Method, OptionsArgument, Path, RequestOptions, Result, StreamPath, UrlOptions } from './contract'
import { fetchInTime, silenceFor, silenceMs, timeoutError } from './deadline'
import { ApiError, isTakeoverProblem, networkProblem, problemOf, unexpectedProblem } from './problem'

interface SendOptions {
  // Present on everything that changes something; it makes sending again safe.
  key?: string
  // For who is signed in or not: the session stays out of it.
  anonymous?: boolean
  signal?: AbortSignal
  // The change takes effect only while the resource has this ETag. With this option, even undefined, it is
  // never sent twice, because a repeat of a change that arrived would be refused as a conflict.
  ifMatch?: string
  // The PUT only adds, and is refused if the name is taken. Then it is never sent twice either.
  isNew?: boolean
}

interface Call extends SendOptions {
  path?: Record<string, unknown>
  query?: Record<string, unknown>
  body?: unknown
  answer?: string // to a challenge
  isStream?: boolean
}

const root = '/api/v1'
const retryDelaysMs = [300, 900]
// Together longer than a cluster's takeover.
const takeoverDelaysMs = [1000, 1000, 1000, 1500, 1500]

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

// How the consoles meet the demands of a role that requires a second factor.
interface SignInRules {
  // True once the user has signed in again.
  signInAgain: () => Promise<boolean>
  factorMissing: () => void
}

let signInRules: SignInRules | undefined

export function connectSignInRules(rules: SignInRules): void {
  signInRules = rules
}

// By this name the service tells apart the people behind one address; it has no meaning beyond.
const deviceKey = 'chepiao.device'

export async function nameDevice(): Promise<void> {
  if (localStorage.getItem(deviceKey)) return
  const named = await post('/devices').catch(() => undefined)
  if (named) localStorage.setItem(deviceKey, named.device_id)
}

// What shows that this buyer was let in to a sale with a waiting room.
export function connectAdmission(read: () => string | undefined) {
  admission = read
}

function jsonMethod<M extends Method>(method: M) {
  return async <P extends Path<M>>(path: P, ...[options]: OptionsArgument<RequestOptions<P, M> & SendOptions>): Promise<Result<P, M>> => {
    const response = await send(method.toUpperCase(), path, options)
    return read(response.status === 204 ? Promise.resolve() : response.json(), options?.signal)
  }
}

export const get = jsonMethod('get')
export const post = jsonMethod('post')
export const put = jsonMethod('put')
export const patch = jsonMethod('patch')
export const remove = jsonMethod('delete')

export async function getText<P extends Path>(path: P, ...[options]: OptionsArgument<UrlOptions<P>>): Promise<string> {
  return read((await send('GET', path, options)).text())
}

export async function getBlob<P extends Path>(path: P, ...[options]: OptionsArgument<UrlOptions<P>>): Promise<Blob> {
  return read((await send('GET', path, options)).blob())
}

// The body of a response that goes on, such as an event stream.
export async function getStream(path: StreamPath, signal: AbortSignal): Promise<ReadableStream<Uint8Array>> {
  const { body } = await send('GET', path, { signal, isStream: true })
  if (!body) throw new ApiError(unexpectedProblem)
  return body
}

// One page of a file, and the cursor of the next page if there is one.
export async function getTextPage<P extends Path>(path: P, ...[options]: OptionsArgument<UrlOptions<P>>) {
  const response = await send('GET', path, options)
  return { text: await read(response.text()), next: response.headers.get('next-cursor') ?? undefined }
}

interface Upload extends Pick<SendOptions, 'ifMatch' | 'signal'> {
  onProgress?: (fraction: number) => void
}

function fileMethod<M extends Method>(method: M) {
  return async <P extends Path<M>>(path: P, file: Blob, upload: UrlOptions<P, M> & Upload): Promise<Result<P, M>> => read((await sendFile(method.toUpperCase(), path, file, upload)).json())
}

export const putFile = fileMethod('put')
export const postFile = fileMethod('post')

// fetch cannot report how much of a body has been sent.
async function sendFile(method: string, path: string, file: Blob, upload: Call & Upload, isSecondTry = false): Promise<Response> {
  const bearer = await session.token()
  let timer: ReturnType<typeof setTimeout> | undefined
  const response = await new Promise<Response>((resolve, reject) => {
    const xhr = new XMLHttpRequest()
    function allow(ms: number): void {
      clearTimeout(timer)
      timer = setTimeout(() => (reject(timeoutError(method)), xhr.abort()), ms)
    }
    xhr.open(method, urlOf(path, upload))
    const headers = { ...headersOf(upload, bearer), 'content-type': file.type || 'application/octet-stream' }
    for (const [name, value] of Object.entries(headers)) xhr.setRequestHeader(name, value)
    xhr.upload.onprogress = ({ loaded, total }) => {
      allow(loaded < total ? silenceMs.slow : silenceFor(path))
      upload.onProgress?.(total ? loaded / total : 0)
    }
    xhr.onload = () => resolve(new Response(xhr.responseText || null, { status: xhr.status }))
    xhr.onerror = () => reject(new ApiError(networkProblem))
    xhr.onabort = () => reject(upload.signal?.reason)
    upload.signal?.addEventListener('abort', () => xhr.abort())
    allow(silenceMs.slow)
    xhr.send(file)
  }).finally(() => clearTimeout(timer))
  if (response.ok) return response
  const problem = await problemOf(response)
  const wasRejected = problem.code === 'unauthenticated' && bearer !== undefined
  if (wasRejected && (await session.renewed(bearer)) && !isSecondTry) return sendFile(method, path, file, upload, true)
  throw new ApiError(problem)
}

// For what the browser requests itself: links, images and public streams.
export const url = <P extends Path>(path: P, ...[options]: OptionsArgument<UrlOptions<P>>): string => urlOf(path, options)

function urlOf(template: string, params: Call = {}): string {
  return createFinalURL(template, { baseUrl: root, params, querySerializer, pathSerializer: defaultPathSerializer })
}

// An empty value means "not given".
function querySerializer(query: Record<string, unknown>): string {
  const given = Object.entries(query).filter(([, value]) => value !== undefined && value !== '')
  return new URLSearchParams(given.map(([name, value]) => [name, String(value)])).toString()
}

// A body can break off, or be no JSON, after good headers.
async function read<Body>(body: Promise<Body>, signal?: AbortSignal): Promise<Body> {
  try {
    return await body
  } catch (error) {
    if (signal?.aborted || error instanceof ApiError) throw error
    throw new ApiError((error as Error).name === 'SyntaxError' ? unexpectedProblem : networkProblem)
  }
}

async function send(method: string, template: string, call: Call = {}, isSecondTry = false): Promise<Response> {
  const path = defaultPathSerializer(template, call.path ?? {})
  const guest = path === '/challenges' ? challengedGuest : guests?.tokenFor(method, path)
  const bearer = call.anonymous ? undefined : (guest ?? (await session.token()))
  const repeatable = !('ifMatch' in call) && !call.isNew && (method !== 'POST' || call.key !== undefined)
  const response = await reach(urlOf(template, call), request(method, call, bearer), repeatable, call.isStream ? silenceMs.stream : silenceFor(path))
  noteServerDate(response.headers.get('date'))
  const created = response.headers.get('location')?.match(/\/orders\/([^/]+)$/)?.[1]
  if (guest && created) guests?.created(guest, created)
  if (response.ok) return response
  const problem = await problemOf(response)
  const wasRejected = problem.code === 'unauthenticated' && bearer !== undefined
  if (wasRejected && guest) guests?.rejected(guest, path)
  // It was not done, so it may be asked again.
  else if (wasRejected && (await session.renewed(bearer)) && !isSecondTry) return send(method, template, call, true)
  if (problem.code === 'second_factor_setup_required') signInRules?.factorMissing()
  if (problem.code === 'fresh_sign_in_required' && (await signInRules?.signInAgain())) return send(method, template, call)
  if (problem.code === 'challenge_required' && !call.answer) {
    challengedGuest = guest
    const answer = await solveChallenge().finally(() => (challengedGuest = undefined))
    if (answer) return send(method, template, { ...call, answer })
  }
  throw new ApiError(problem)
}

function request(method: string, call: Call, bearer: string | undefined): RequestInit {
  return { method, headers: headersOf(call, bearer), signal: call.signal, body: call.body === undefined ? undefined : JSON.stringify(call.body) }
}

function headersOf({ body, key, answer, ifMatch, isNew }: Call, bearer: string | undefined): Record<string, string> {
  const headers: Record<string, string> = { accept: 'application/json, application/problem+json' }
  if (bearer) headers['authorization'] = `Bearer ${bearer}`
  const device = localStorage.getItem(deviceKey)
  if (device) headers['device-id'] = device
  if (answer) headers['challenge-answer'] = answer
  if (key) headers['idempotency-key'] = key
  const letIn = key && admission()
  if (letIn) headers['admission'] = letIn
  if (ifMatch) headers['if-match'] = ifMatch
  if (isNew) headers['if-none-match'] = '*'
  if (body !== undefined) headers['content-type'] = 'application/json'
  return headers
}

// Resolves to the first response that is no 503. A timeout is not repeated: the user has waited long enough.
async function reach(address: string, init: RequestInit, repeatable: boolean, ms: number): Promise<Response> {
  let isInDoubt = false
  for (let attempt = 0; ; ++attempt) {
    let problem = networkProblem
    try {
      const response = await fetchInTime(address, init, ms)
      if (response.status !== 503) return response
      problem = await problemOf(response)
    } catch (error) {
      if (init.signal?.aborted || error instanceof ApiError) throw error
    }
    const isTakeover = isTakeoverProblem(problem)
    isInDoubt ||= init.method !== 'GET' && (problem === networkProblem || problem.code === 'outcome_unknown')
    const delay = repeatable && problem.code !== 'server_replaced' && problem.code !== 'data_files_lost' ? (isTakeover ? takeoverDelaysMs : retryDelaysMs)[attempt] : undefined
    if (delay === undefined) {
      // That the last attempt was not processed says nothing about an earlier one.
      if (isInDoubt && problem !== networkProblem) throw new ApiError({ ...problem, code: 'outcome_unknown' })
      throw new ApiError(isTakeover ? { ...problem, code: 'no_leader' } : problem)
    }
    await new Promise((resolve) => setTimeout(resolve, delay))
  }
}

import { ReadableStream } from 'node:stream/web'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { connectChallenges, connectSession, get, post, remove, url } from './client'
import { fetchInTime, silenceFor, silenceMs } from './deadline'
import { followEvents } from './eventStream'
import { ApiError, asProblem } from './problem'

const fetched = vi.fn<typeof fetch>()
const renewed = vi.fn<(rejected: string) => Promise<boolean>>()
let token = 'token-1'
const newOrder = { body: { legs: [], passengers: [] }, key: 'key-1' }
const signIn = { body: { username: 'wei', password: 'wrong' } }
const answer = (status: number, body: unknown = {}) => new Response(JSON.stringify(body), { status })

beforeEach(() => {
  vi.stubGlobal('fetch', fetched)
  vi.stubGlobal('ReadableStream', ReadableStream)
  vi.useFakeTimers()
  token = 'token-1'
  connectSession({ token: async () => token, renewed })
  renewed.mockResolvedValue(false)
})

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
  fetched.mockReset()
  renewed.mockReset()
})

const headersOf = (call: number) => fetched.mock.calls[call]?.[1]?.headers as Record<string, string>
async function problemOf(call: Promise<unknown>) {
  const settled = call.catch((error: unknown) => error)
  await vi.runAllTimersAsync()
  const error = await settled
  expect(error).toBeInstanceOf(ApiError)
  return asProblem(error)
}

it('builds addresses and leaves out what is not given', () => {
  expect(url('/stations', { query: { q: '北京', limit: 8 } })).toBe('/api/v1/stations?q=%E5%8C%97%E4%BA%AC&limit=8')
  expect(url('/trips', { query: { when: undefined, cursor: '', limit: 0 } })).toBe('/api/v1/trips?limit=0')
  expect(url('/departures/{id}/seats', { path: { id: 'a/b c' }, query: { class: 'a b' } })).toBe('/api/v1/departures/a%2Fb%20c/seats?class=a+b')
  expect(url('/settings')).toBe('/api/v1/settings')
})

it('sends token, key and body', async () => {
  fetched.mockResolvedValue(answer(201, { order_id: 'a' }))
  await expect(post('/orders', newOrder)).resolves.toEqual({ order_id: 'a' })
  expect(headersOf(0)).toMatchObject({
    authorization: 'Bearer token-1', 'idempotency-key': 'key-1', 'content-type': 'application/json',
  })
  expect(fetched.mock.calls[0]?.[1]?.body).toBe('{"legs":[],"passengers":[]}')
})

describe('errors', () => {
  it('carry the code, the field and the texts of the problem', async () => {
    fetched.mockResolvedValue(
      answer(422, { code: 'invalid_field', status: 422, detail_zh: '字段', detail: 'A field', field: 'passengers[0].name' }),
    )
    expect(await problemOf(post('/orders', newOrder))).toEqual({
      code: 'invalid_field', status: 422, text: { zh: '字段', en: 'A field' }, field: 'passengers[0].name',
    })
    expect(fetched).toHaveBeenCalledTimes(1)
  })

  it('are told when the answer is no problem document', async () => {
    fetched.mockResolvedValue(new Response('<html>', { status: 502 }))
    expect(await problemOf(get('/settings'))).toMatchObject({ code: 'unexpected_answer', status: 502 })
  })

  it('are told when a good answer is no JSON', async () => {
    fetched.mockResolvedValue(new Response('<html>', { status: 200 }))
    expect(await problemOf(get('/settings'))).toMatchObject({ code: 'unexpected_answer' })
  })

  it('of a token that ended are told when there is no other one', async () => {
    fetched.mockResolvedValue(answer(401, { code: 'unauthenticated' }))
    expect(await problemOf(get('/orders'))).toMatchObject({ code: 'unauthenticated' })
    expect(renewed).toHaveBeenCalledExactlyOnceWith('token-1')
    expect(fetched).toHaveBeenCalledOnce()
  })

  it('of a token that ended are not seen when there is a new one', async () => {
    fetched.mockResolvedValueOnce(answer(401, { code: 'unauthenticated' })).mockResolvedValueOnce(answer(201, { order_id: 'a' }))
    renewed.mockImplementation(async () => {
      token = 'token-2'
      return true
    })
    const order = post('/orders', newOrder)
    await vi.runAllTimersAsync()
    await expect(order).resolves.toEqual({ order_id: 'a' })
    expect(headersOf(1)).toMatchObject({ authorization: 'Bearer token-2', 'idempotency-key': 'key-1' })
  })

  it('of a wrong password do not', async () => {
    fetched.mockResolvedValue(answer(401, { code: 'wrong_credentials' }))
    await problemOf(post('/sessions', signIn))
    expect(renewed).not.toHaveBeenCalled()
  })
})

describe('a lost connection', () => {
  it('is tried again with the same key', async () => {
    fetched.mockRejectedValueOnce(new TypeError('failed')).mockResolvedValueOnce(answer(201, { order_id: 'a' }))
    const order = post('/orders', newOrder)
    await vi.runAllTimersAsync()
    await expect(order).resolves.toEqual({ order_id: 'a' })
    expect([headersOf(0)['idempotency-key'], headersOf(1)['idempotency-key']]).toEqual(['key-1', 'key-1'])
  })

  it('is told after three tries', async () => {
    fetched.mockRejectedValue(new TypeError('failed'))
    expect(await problemOf(get('/settings'))).toMatchObject({ code: 'network_failure' })
    expect(fetched).toHaveBeenCalledTimes(3)
  })

  it.each(['"1"', undefined])('is not tried again for a change on condition of the ETag %s', async (ifMatch) => {
    fetched.mockRejectedValue(new TypeError('failed'))
    await problemOf(remove('/admin/shop/pages/{name}', { path: { name: 'terms' }, ifMatch }))
    expect(fetched).toHaveBeenCalledOnce()
    expect(headersOf(0)['if-match']).toBe(ifMatch)
  })

  it('is not tried again without a key', async () => {
    fetched.mockRejectedValue(new TypeError('failed'))
    await problemOf(post('/sessions', signIn))
    expect(fetched).toHaveBeenCalledTimes(1)
  })
})

it('waits out a busy server', async () => {
  fetched.mockResolvedValueOnce(answer(503, { code: 'overloaded' })).mockResolvedValueOnce(answer(200, { today: 'x' }))
  const settings = get('/settings')
  await vi.runAllTimersAsync()
  await expect(settings).resolves.toEqual({ today: 'x' })
})

describe('during a takeover', () => {
  const unavailable = (code: string) => async () => answer(503, { code })

  it('waits for the new leader', async () => {
    const started = Date.now()
    fetched.mockImplementation(async () => (Date.now() - started < 4000 ? answer(503, { code: 'no_leader' }) : answer(201, { order_id: 'a' })))
    const order = post('/orders', newOrder)
    await vi.runAllTimersAsync()
    await expect(order).resolves.toEqual({ order_id: 'a' })
  })

  it.each([
    ['no_leader', unavailable('no_leader')],
    ['outcome_unknown', unavailable('outcome_unknown')],
    ['outcome_unknown', () => Promise.reject(new TypeError('failed'))],
  ])('reports %s by what the first attempt may have done (%#)', async (code, first) => {
    fetched.mockImplementationOnce(first).mockImplementation(unavailable('no_leader'))
    expect(await problemOf(post('/orders', newOrder))).toMatchObject({ code, status: 503 })
  })

  it('leaves no read in doubt', async () => {
    fetched.mockImplementation(unavailable('outcome_unknown'))
    expect(await problemOf(get('/settings'))).toMatchObject({ code: 'no_leader' })
  })
})

it('solves a challenge and asks again with the answer', async () => {
  const asked = vi
    .fn()
    .mockResolvedValueOnce(new Response('{"code":"challenge_required"}', { status: 403 }))
    .mockResolvedValueOnce(new Response('{"ok":true}', { status: 201 }))
  vi.stubGlobal('fetch', asked)
  connectChallenges(async () => 'TOKEN 1.2')
  await expect(post('/orders', newOrder)).resolves.toEqual({ ok: true })
  const [, again] = asked.mock.calls.map(([, init]) => (init as RequestInit).headers as Record<string, string>)
  expect(again).toMatchObject({ 'challenge-answer': 'TOKEN 1.2', 'idempotency-key': 'key-1' })
})

describe('a stalled connection', () => {
  const never = () => new Promise<Response>(() => undefined)
  const outcomeOf = (call: Promise<unknown>) => {
    const outcome = vi.fn()
    call.then(outcome, (error: unknown) => outcome(asProblem(error)))
    return outcome
  }

  it('ends a read at its deadline, and frees the connection', async () => {
    fetched.mockImplementation(never)
    const outcome = outcomeOf(get('/settings'))
    await vi.advanceTimersByTimeAsync(silenceMs.usual - 1)
    expect(outcome).not.toHaveBeenCalled()
    await vi.advanceTimersByTimeAsync(1)
    expect(outcome).toHaveBeenCalledWith(expect.objectContaining({ code: 'network_failure', status: 0, timeout: 'read' }))
    expect(fetched.mock.calls.map(([, init]) => init?.signal?.aborted)).toEqual([true])
  })

  it('says that a write may have taken effect', async () => {
    fetched.mockImplementation(never)
    expect(await problemOf(post('/orders', newOrder))).toMatchObject({ status: 0, timeout: 'write' })
  })

  it('lets a slow body go on, and ends one that stops', async () => {
    let body!: ReadableStreamDefaultController<Uint8Array>
    fetched.mockResolvedValue(new Response(new ReadableStream({ start: (controller) => void (body = controller) })))
    const outcome = outcomeOf(get('/settings'))
    for (let part = 0; part < 5; ++part) {
      await vi.advanceTimersByTimeAsync(silenceMs.usual - 1)
      body.enqueue(new TextEncoder().encode(' '))
    }
    expect(outcome).not.toHaveBeenCalled()
    await vi.advanceTimersByTimeAsync(silenceMs.usual + 1)
    expect(outcome).toHaveBeenCalledWith(expect.objectContaining({ timeout: 'read' }))
  })

  it("returns the browser's own response, with its body unread", async () => {
    const response = new Response('text')
    fetched.mockResolvedValue(response)
    expect(await fetchInTime('/')).toBe(response)
    expect(await response.text()).toBe('text')
  })

  it('gives jobs and documents longer, but not the driver', () => {
    const paths = ['/admin/driver/departures', '/orders/a/tickets.pdf', '/admin/orders', '/admin/catalog/drafts/d/activation', '/admin/order-export', '/admin/accounting/months/2027-01/export.zip']
    expect(paths.map(silenceFor)).toEqual([silenceMs.usual, silenceMs.slow, silenceMs.slow, silenceMs.job, silenceMs.job, silenceMs.job])
  })

  it('connects again to a public stream that falls silent, until it is refused', async () => {
    const event = new TextEncoder().encode('event: availability\ndata: 1\n\n')
    fetched.mockResolvedValueOnce(new Response(new ReadableStream({ start: (body) => body.enqueue(event) }), { headers: { 'content-type': 'text/event-stream' } })).mockResolvedValue(answer(404))
    const onEvent = vi.fn()
    const ended = followEvents('/stream', new AbortController().signal, onEvent)
    await vi.runAllTimersAsync()
    await ended
    expect(onEvent.mock.calls).toEqual([[{ name: 'availability', data: '1' }]])
    expect(fetched).toHaveBeenCalledTimes(2)
  })
})

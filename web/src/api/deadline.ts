// The deadline of every request: how long the server may be silent, before its response or within it. So a slow download goes on.
import { ApiError, networkProblem } from './problem'

export const silenceMs = {
  usual: 20_000,
  // A lost answer must be asked for again within half a minute, or the session ends.
  renewal: 12_000,
  // The server sends a heartbeat every 15 seconds.
  stream: 40_000,
  // Documents, and the office's searches and bulk actions.
  slow: 120_000,
  // Imports, reports, exports and backups.
  job: 900_000,
}

export function silenceFor(path: string): number {
  if (path === '/sessions/refresh') return silenceMs.renewal
  if (/^\/admin\/(accounting\/months\/|catalog|imports|report|backups|jobs|[a-z]+-export|departures\/.*\/(copy|shift))/.test(path)) return silenceMs.job
  return /^\/(admin\/(?!driver|counter)|me\/data)|\.pdf$/.test(path) ? silenceMs.slow : silenceMs.usual
}

// To callers it is a network failure. Only its text differs.
export const timeoutError = (method = 'GET'): ApiError => new ApiError({ ...networkProblem, timeout: method === 'GET' ? 'read' : 'write' })

// fetch, which rejects with timeoutError once the server has been silent for `ms`. It resolves when the whole body is there.
// For an event stream it resolves at the headers, and reading the body has the deadline.
export async function fetchInTime(address: string, init: RequestInit = {}, ms = silenceMs.usual): Promise<Response> {
  const controller = new AbortController()
  const { signal } = init
  const abort = (): void => controller.abort(signal?.reason)
  const release = (): void => signal?.removeEventListener('abort', abort)
  if (signal?.aborted) abort()
  signal?.addEventListener('abort', abort)

  function inTime<Value>(step: Promise<Value>): Promise<Value> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => (reject(timeoutError(init.method)), controller.abort()), ms)
      void step.then(resolve, (error: unknown) => (release(), reject(error))).finally(() => clearTimeout(timer))
    })
  }

  const response = await inTime(fetch(address, { ...init, signal: controller.signal }))
  if (!response.body || !response.headers.get('content-type')?.startsWith('text/event-stream')) {
    // A copy is read, because Chromium often records a request as cancelled if its own body is read in parts.
    const copy = response.clone().body?.getReader()
    while (copy && !(await inTime(copy.read())).done);
    return release(), response
  }
  const reader = response.body.getReader()
  const body = new ReadableStream<Uint8Array>({
    async pull(out) {
      const part = await inTime(reader.read())
      if (!part.done) return out.enqueue(part.value)
      release()
      out.close()
    },
    cancel: () => (release(), reader.cancel()),
  })
  return new Response(body, response)
}

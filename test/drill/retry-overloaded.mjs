// Retries of requests that the server shed. It sheds some after any stall of 75 ms, which a busy test machine causes.
import { setTimeout as sleep } from 'node:timers/promises'

const retriesMax = 5

// `retryAfter` gives the header's value for a response that was shed, and nothing for any other.
export async function retryOverloaded(send, retryAfter) {
  for (let retries = 0; ; ++retries) {
    const response = await send()
    const seconds = retries < retriesMax && (await retryAfter(response))
    if (!seconds) return response
    await sleep(1000 * Number(seconds))
  }
}

export const isOverloaded = (status, text) => status === 503 && text.includes('"overloaded"')

export const fetchWithRetry = (url, options) =>
  retryOverloaded(
    () => fetch(url, options),
    async (response) => response.status === 503 && isOverloaded(503, await response.clone().text()) && response.headers.get('retry-after'),
  )

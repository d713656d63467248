import { getStream } from './client'
import type { StreamPath } from './contract'
import { fetchInTime, silenceMs } from './deadline'

export interface ServerEvent {
  name: string
  data: string
}

type Listener = (event: ServerEvent) => void

const reconnectMs = 3000

async function parseEvents(body: ReadableStream<Uint8Array>, onEvent: Listener): Promise<void> {
  const reader = body.getReader()
  const decoder = new TextDecoder()
  let rest = ''
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const blocks = (rest + decoder.decode(part.value, { stream: true })).split('\n\n')
    rest = blocks.pop() ?? ''
    for (const block of blocks) {
      const name = /^event: ?(.*)$/m.exec(block)?.[1]
      if (name) onEvent({ name, data: /^data: ?(.*)$/m.exec(block)?.[1] ?? '{}' })
    }
  }
}

// Reads the user's server-sent events until the stream ends. EventSource can neither send the bearer token nor notice a dead connection.
export async function readEvents(path: StreamPath, signal: AbortSignal, onEvent: Listener): Promise<void> {
  await parseEvents(await getStream(path, signal), onEvent)
}

// Reads a public stream, and connects again when it ends or falls silent. Resolves once it is refused or aborted.
export async function followEvents(address: string, signal: AbortSignal, onEvent: Listener): Promise<void> {
  while (!signal.aborted) {
    const response = await fetchInTime(address, { signal, headers: { accept: 'text/event-stream' } }, silenceMs.stream).catch(() => undefined)
    if (response && !response.ok) return
    if (response?.body) await parseEvents(response.body, onEvent).catch(() => undefined)
    if (!signal.aborted) await new Promise((resolve) => setTimeout(resolve, reconnectMs))
  }
}

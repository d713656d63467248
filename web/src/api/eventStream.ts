import { getStream } from './client'
import type { StreamPath } from './contract'

export interface ServerEvent {
  name: string
  data: string
}

// The server sends a heartbeat every 15 seconds. A connection that dies without a word ends here.
const silenceMs = 40_000

// Reads server-sent events until the stream ends. EventSource cannot send the bearer token.
export async function readEvents(path: StreamPath, signal: AbortSignal, onEvent: (event: ServerEvent) => void): Promise<void> {
  const reader = (await getStream(path, signal)).getReader()
  const read = (): ReturnType<typeof reader.read> => {
    const timer = setTimeout(() => void reader.cancel(), silenceMs)
    return reader.read().finally(() => clearTimeout(timer))
  }
  const decoder = new TextDecoder()
  let rest = ''
  for (let part = await read(); !part.done; part = await read()) {
    const blocks = (rest + decoder.decode(part.value, { stream: true })).split('\n\n')
    rest = blocks.pop() ?? ''
    for (const block of blocks) {
      const name = /^event: ?(.*)$/m.exec(block)?.[1]
      if (name) onEvent({ name, data: /^data: ?(.*)$/m.exec(block)?.[1] ?? '{}' })
    }
  }
}

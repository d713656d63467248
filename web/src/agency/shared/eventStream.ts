import { getStream } from '@/api/client'

export interface ServerEvent {
  name: string
  data: string
}

// Reads server-sent events until the stream ends. EventSource cannot send the bearer token.
export async function readEvents(path: string, signal: AbortSignal, onEvent: (event: ServerEvent) => void): Promise<void> {
  const reader = (await getStream(path, signal)).getReader()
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

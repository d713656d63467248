import { post } from '@/api/client'
import type { Schemas } from '@/api/types'

export type Screen = Schemas['HostScreen']

// The host books, tickets and refunds once per key.
export const sendCommand = (workplace: string, text: string, key: string) =>
  post('/host/sessions/{name}/commands', { path: { name: workplace }, body: { text, idempotencyKey: key } })

import { post } from '@/api/client'
import type { components } from '@/api/schema'

export type Screen = components['schemas']['HostScreen']

// The host books, tickets and refunds once per key.
export const sendCommand = (workplace: string, text: string, key: string): Promise<Screen> =>
  post(`/host/sessions/${workplace}/commands`, { text, idempotencyKey: key })

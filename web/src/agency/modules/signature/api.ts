import { post } from '@/api/client'
import type { Schemas } from '@/api/types'
import type { PastedRequest } from './pastedRequest'

export type SignatureCheck = Schemas['SignatureCheck']

// `text` is what the caller's program signed.
export const checkSignature = ({ body, ...request }: PastedRequest, text: string) =>
  post('/agency/signature-checks', { body: { ...request, body: body || undefined, text: text || undefined } })

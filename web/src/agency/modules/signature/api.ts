import { post } from '@/api/client'
import type { components } from '@/api/schema'
import type { PastedRequest } from './pastedRequest'

export type SignatureCheck = components['schemas']['SignatureCheck']

// `text` is what the caller's program signed.
export const checkSignature = ({ body, ...request }: PastedRequest, text: string): Promise<SignatureCheck> =>
  post('/agency/signature-checks', { ...request, body: body || undefined, text: text || undefined })

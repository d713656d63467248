import { postFile } from '@/api/client'
import type { Schemas } from '@/api/types'
import { download } from '../../ui/download'

// In the order in which to import them: bookings and passes join the customer who has their email address.
export const importKinds = ['customers', 'bookings', 'passes', 'vouchers'] as const
export type ImportKind = (typeof importKinds)[number]
export type ImportResult = Schemas['ImportResult']
export type ImportProblem = Schemas['ImportProblem']
export type ImportSampleRow = Schemas['ImportSampleRow']

export const fileMegabytesMax = 32

export const importApi = {
  template: (kind: ImportKind, format: 'csv' | 'xlsx') => download('/admin/imports/{kind}/template', `${kind}.${format}`, { path: { kind }, query: { format } }),
  preview: (kind: ImportKind, file: Blob) => postFile('/admin/imports/{kind}/preview', file, { path: { kind } }),
  run: (kind: ImportKind, file: Blob, notify: boolean) => postFile('/admin/imports/{kind}', file, { path: { kind }, query: { notify } }),
}

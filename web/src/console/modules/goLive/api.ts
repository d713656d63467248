import { getBlob } from '@/api/client'
import { ApiError, unexpectedProblem } from '@/api/problem'
import type { Schemas } from '@/api/types'

export type Connections = Schemas['Connections']
export type Section = Schemas['ConnectionSection']
export type Field = Schemas['ConnectionField']
export type Backup = Schemas['Backup']

// The server sends an archive in parts, so that it never holds all of it in memory.
export async function fetchArchive({ name, size }: Backup, onProgress: (share: number) => void): Promise<Blob> {
  const parts: Blob[] = []
  for (let offset = 0; offset < size; onProgress(offset / size)) {
    const part = await getBlob('/admin/backups/{name}/archive', { path: { name }, query: { offset } })
    offset += part.size
    if (part.size === 0 || offset > size) throw new ApiError(unexpectedProblem)
    parts.push(part)
  }
  return new Blob(parts, { type: 'application/x-tar' })
}

import { zipSync } from 'fflate'

export const archiveBytesMax = 64 * 2 ** 20

// What the server takes: one zip archive. Loose tables are packed into one.
export async function archiveOf(files: File[]): Promise<Blob> {
  const [first] = files
  if (first && files.length === 1 && !/\.(csv|tsv|txt|xlsx|toml)$/i.test(first.name)) return first
  const entries = await Promise.all(files.map(async (file) => [file.name, new Uint8Array(await file.arrayBuffer())] as const))
  return new Blob([zipSync(Object.fromEntries(entries), { level: 1 }) as BlobPart], { type: 'application/zip' })
}

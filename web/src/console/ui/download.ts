import { getBlob } from '@/api/client'
import { saveFile } from '@/features/order/saveFile'

// Saves the response of an API route as a file.
export async function download(path: string, name: string, query?: Record<string, string | number | undefined>) {
  saveFile(await getBlob(path, query), name)
}

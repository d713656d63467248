import { getBlob } from '@/api/client'
import type { OptionsArgument, Path, UrlOptions } from '@/api/contract'
import { saveFile } from '@/features/order/saveFile'

// Saves the response of an API route as a file.
export async function download<P extends Path>(path: P, name: string, ...options: OptionsArgument<UrlOptions<P>>) {
  saveFile(await getBlob<P>(path, ...options), name)
}

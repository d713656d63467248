// The barcode decoder, ZXing-C++ as WebAssembly. Loaded on demand.
import { prepareZXingModule, purgeZXingModule, readBarcodes } from 'zxing-wasm/reader'
import wasmUrl from 'zxing-wasm/reader/zxing_reader.wasm?url'
import { toBase64url } from './base64url'

export { wasmUrl }

export async function startDecoder() {
  try {
    // The library would fetch it from a CDN.
    await prepareZXingModule({ overrides: { locateFile }, fireImmediately: true })
  } catch (error) {
    purgeZXingModule() // or the failure would be cached
    throw error
  }
}

const locateFile = () => wasmUrl

// The barcode in a picture, as the check-in route takes it.
export async function decode(picture: ImageData): Promise<string | undefined> {
  const [found] = await readBarcodes(picture, { formats: ['QRCode', 'Aztec'], maxNumberOfSymbols: 1 })
  if (!found?.isValid) return undefined
  return found.text.startsWith('CP1') ? found.text : toBase64url(found.bytes)
}

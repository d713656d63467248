// The texts of a zip archive, by file name.
import { inflateRawSync } from 'node:zlib'

export function unzip(bytes) {
  const files = {}
  let at = bytes.readUInt32LE(bytes.lastIndexOf(Buffer.from('PK\x05\x06', 'latin1')) + 16)
  while (bytes.readUInt32LE(at) === 0x02014b50) {
    const [method, packed, nameSize, extra, comment, local] = [
      bytes.readUInt16LE(at + 10), bytes.readUInt32LE(at + 20), bytes.readUInt16LE(at + 28),
      bytes.readUInt16LE(at + 30), bytes.readUInt16LE(at + 32), bytes.readUInt32LE(at + 42),
    ]
    const start = local + 30 + bytes.readUInt16LE(local + 26) + bytes.readUInt16LE(local + 28)
    const content = bytes.subarray(start, start + packed)
    files[bytes.toString('utf8', at + 46, at + 46 + nameSize)] = (method === 8 ? inflateRawSync(content) : content).toString('utf8')
    at += 46 + nameSize + extra + comment
  }
  return files
}

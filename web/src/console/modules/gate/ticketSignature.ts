// Verification of ticket barcodes without the server: docs/reference/barcode-format.md. It does not use
// WebCrypto, which is absent on plain HTTP and has no Ed25519 on older phones.
import { ed25519 } from '@noble/curves/ed25519.js'
import { p256 } from '@noble/curves/nist.js'
import type { TicketKey } from './api'
import { fromBase64url } from './base64url'

// What a barcode says about its ticket.
export interface TicketClaims {
  ticketId: string
  departureId: string
  departsAt: number
  passengerType: (typeof passengerTypes)[number]
  service: string
  from: string
  to: string
  classCode: string
  coach: string
  seat: string
}

// The barcode of a pass has only its id.
export interface PassClaims {
  passId: string
}

// That of a boarding pass has only its booking's id. Staff add `ticketId` when they choose who boards.
export interface PartyClaims {
  bookingId: string
  ticketId?: string
}

export type Claims = TicketClaims | PassClaims | PartyClaims

const passMark = 255
const boardingPassMark = 254
const passengerTypes = ['adult', 'child', 'student', 'disabled'] as const
const signatureBytes = 64
const p256PointBytes = 65

function readClaims(bytes: Uint8Array): Claims {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const hex = (offset: number) => view.getBigUint64(offset, true).toString(16).padStart(16, '0')
  if (view.getUint8(16) === passMark) return { passId: `${hex(0)}${hex(8)}` }
  if (view.getUint8(16) === boardingPassMark) return { bookingId: `${hex(0)}${hex(8)}` }
  const day = new Date(view.getInt32(21, true) * 86_400_000).toISOString().slice(0, 10).replaceAll('-', '')
  let at = 30
  const text = () => new TextDecoder().decode(bytes.subarray(at + 1, (at += 1 + view.getUint8(at))))
  return {
    ticketId: `${hex(0)}${hex(8)}-${view.getUint8(16) + 1}`,
    departureId: `${view.getUint32(17, true)}-${day}`,
    departsAt: view.getUint32(25, true) * 60_000,
    passengerType: passengerTypes[view.getUint8(29)] ?? 'adult',
    service: text(), from: text(), to: text(), classCode: text(), coach: text(), seat: text(),
  }
}

function openCp1(barcode: string, key: Uint8Array): Uint8Array | undefined {
  const bytes = fromBase64url(barcode.slice('CP1'.length))
  const content = bytes.subarray(0, -signatureBytes)
  return ed25519.verify(bytes.subarray(-signatureBytes), content, key, { zip215: false }) ? content : undefined
}

// Reads only the layout that the server writes, in unaligned PER: see rail_seal.cc.
function openU2(barcode: string, key: Uint8Array): Uint8Array | undefined {
  const bits = Array.from(fromBase64url(barcode), (byte) => byte.toString(2).padStart(8, '0')).join('')
  let at = 0
  const take = (count: number) => bits.slice(at, (at += count))
  const length = () => (take(1) === '0' ? parseInt(take(7), 2) : parseInt(take(15), 2))
  const bytesOf = (part: string) => Uint8Array.from(part.match(/.{1,8}/g) ?? [], (byte) => parseInt(byte.padEnd(8, '0'), 2))
  const skipText = () => take(length() * 7)
  const octets = () => bytesOf(take(length() * 8))

  take(1) // level2Signature
  skipText() // "U2"
  take(2)
  const signedFrom = at
  take(12 + 15 + 17) // the optional fields, the issuer and the key's id
  length() // two blocks of data follow
  skipText() // "FCB3"
  octets()
  skipText() // "_9999CP1"
  const content = octets()
  octets() // the algorithm
  const signed = bytesOf(bits.slice(signedFrom, at))
  const isValid = p256.verify(octets(), signed, key.subarray(-p256PointBytes), { prehash: true, lowS: false, format: 'der' })
  return isValid ? content : undefined
}

// Undefined unless one of the keys signed the barcode.
export function verifyTicket(barcode: string, keys: readonly TicketKey[]): Claims | undefined {
  const format = barcode.startsWith('CP1') ? 'CP1' : 'U2'
  for (const key of keys.filter((each) => each.format === format)) {
    try {
      const content = (format === 'CP1' ? openCp1 : openU2)(barcode, fromBase64url(key.public_key))
      if (content) return readClaims(content)
    } catch {
      return undefined // malformed
    }
  }
  return undefined
}

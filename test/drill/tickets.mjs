// A ticket on paper and on a screen, read by a program that knows nothing of ours, checked without the server, used at a
// gate.
import { execFileSync } from 'node:child_process'
import { createPublicKey, verify } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Client, departureOn, order } from './client.mjs'
import { readRailTicket } from './rail-ticket.mjs'
import { importLine, newFolder, removeFolder, run, Server } from './server.mjs'

export const title = 'tickets: read by an independent reader, checked offline, used once'

export const read = (image) =>
  [...execFileSync('ZXingReader', [image], { encoding: 'utf8' }).matchAll(/^Text:\s+"?(CP1[\w-]+)"?$/gm)].map((m) => m[1])

// The squares of a drawing as a picture, eight dots wide each.
export function draw(svg, file) {
  const dots = 8
  const side = Number(svg.match(/viewBox="0 0 (\d+)/)[1])
  const black = new Set([...svg.matchAll(/M(\d+) (\d+)h(\d+)v1h-/g)].flatMap(([, x, y, w]) =>
    Array.from({ length: Number(w) }, (_, i) => `${Number(x) + i},${y}`)))
  const rows = Buffer.alloc((side * dots) ** 2)
  for (let y = 0; y < side * dots; ++y) {
    for (let x = 0; x < side * dots; ++x) {
      rows[y * side * dots + x] = black.has(`${Math.floor(x / dots)},${Math.floor(y / dots)}`) ? 0 : 255
    }
  }
  writeFileSync(file, Buffer.concat([Buffer.from(`P5\n${side * dots} ${side * dots}\n255\n`), rows]))
  return file
}

// docs/reference/barcode-format.md: CP1, then what it says and 64 bytes of signature in base64url.
export function isGood(key, barcode) {
  const bytes = Buffer.from(barcode.slice(3), 'base64url')
  return verify(null, bytes.subarray(0, -64), key, bytes.subarray(-64))
}

export async function drill(check) {
  const folder = newFolder('tickets')
  // A train in two to three hours, whatever the time is, and at the full hour, so that it never leaves after midnight.
  const soon = new Date(Date.now() + (8 + 3) * 3_600_000).toISOString()
  importLine(folder, { seats: 100, departs: `${soon.slice(11, 13)}:00:00` })
  const server = new Server(`${folder}/data`)
  await server.start()
  const client = new Client(server.port)
  const [buyer, gate] = [await client.signIn('buyer'), await client.signIn('gate')]
  check('a gate is appointed', run('staff', 'appoint', 'gate', '--data', `${folder}/data`).code === 0)
  const departure = (await departureOn(client, 'S0', 'S4', soon.slice(0, 10))).id
  const id = (await client.hold(buyer, order(departure, 'S0', 'S4', 1))).body.order_id
  await client.pay(buyer, id)
  const get = (path) => client.call('GET', path, { token: buyer })

  const pdf = await client.call('GET', `/api/v1/orders/${id}/tickets.pdf?lang=zh`, { token: buyer })
  writeFileSync(join(folder, 'tickets.pdf'), pdf.bytes)
  // The upper right corner, as somebody holds it before a camera: the reader looks for the code in the middle.
  const corner = ['-x', '830', '-y', '165', '-W', '310', '-H', '310']
  execFileSync('pdftoppm', ['-r', '150', '-png', '-singlefile', ...corner, join(folder, 'tickets.pdf'), join(folder, 'page')])
  const [onPaper] = read(join(folder, 'page.png'))
  const [aztec] = read(draw((await get(`/api/v1/orders/${id}/tickets/1/aztec.svg`)).text, join(folder, 'aztec.pgm')))
  const [qr] = read(draw((await get(`/api/v1/orders/${id}/tickets/1/qr.svg`)).text, join(folder, 'qr.pgm')))
  check('a reader finds the barcode on the printed page', onPaper !== undefined)
  check('the same is in the Aztec and in the QR code', aztec === onPaper && qr === onPaper, `${aztec}\n${qr}`)
  const words = execFileSync('pdftotext', ['-layout', join(folder, 'tickets.pdf'), '-'], { encoding: 'utf8' })
  check('the page says in Chinese who travels and where', /旅客 1/.test(words) && /二等座/.test(words) && /Station S4/.test(words), words)

  const { keys } = (await client.call('GET', '/api/v1/ticket-keys')).body
  const key = createPublicKey({ key: { kty: 'OKP', crv: 'Ed25519', x: keys[0].public_key }, format: 'jwk' })
  // Of the last letter only the first bits count, and Q differs from A in those.
  const altered = [...onPaper].map((c, i) => onPaper.slice(0, i) + (c === 'A' ? 'Q' : 'A') + onPaper.slice(i + 1)).slice(3)
  check('the public key alone tells that it is good', isGood(key, onPaper))
  check(`and that ${altered.length} altered ones are not`, altered.every((a) => !isGood(key, a)))

  const abroad = createPublicKey({ key: Buffer.from(keys[1].public_key, 'base64url'), format: 'der', type: 'spki' })
  const drawn = draw((await get(`/api/v1/orders/${id}/tickets/1/aztec.svg?format=U2`)).text, join(folder, 'u2.pgm'))
  const bytes = execFileSync('ZXingReader', ['-bytes', drawn])
  const told = readRailTicket(bytes, abroad)
  const seat = told.ticket.transportDocument[0].reservation
  const where = [seat.fromStationIA5, seat.toStationIA5, seat.toStationName, told.ticket.issuingDetail.issuerPNR, Math.floor(seat.departureTime / 60)]
  check('a reader of European tickets finds the journey in the other form', told.signed && where.join() ===
    ['S0', 'S4', 'Station S4', id, Number(soon.slice(11, 13))].join(), JSON.stringify(told))
  const flipped = Buffer.from(bytes)
  flipped[45] ^= 1 // within the order's number
  check('and that an altered one is not signed', !readRailTicket(flipped, abroad).signed)

  const enter = (barcode, nonce) => client.call('POST', '/api/v1/checkins', { token: gate, key: nonce, body: { barcode } })
  const outcome = (answer) => `${answer.status} ${answer.body?.code ?? ''}`.trim()
  check('the gate refuses an altered one', outcome(await enter(altered[40], 'g0')) === '422 ticket_invalid')
  check('the gate lets the passenger through', outcome(await enter(onPaper, 'g1')) === '200')
  check('and sees that it is a test ticket', (await enter(onPaper, 'g1')).body.test === true)
  check('the same request again is answered the same', outcome(await enter(onPaper, 'g1')) === '200')
  check('nor with the other form of it', outcome(await enter(bytes.toString('base64url'), 'g3')) === '409 already_checked_in')
  check('nobody else comes in with a copy', outcome(await enter(onPaper, 'g2')) === '409 already_checked_in')
  const refund = await client.call('POST', `/api/v1/orders/${id}/refunds`, { token: buyer, key: 'r', body: {} })
  check('and the money is not given back', outcome(refund) === '409 already_checked_in')
  const list = (await client.call('GET', `/api/v1/admin/departures/${departure}/boarding`, { token: gate })).body
  check('the list for gates shows it', list.tickets.length === 1 && list.tickets[0].checked_in === true, JSON.stringify(list))
  const book = (await client.call('GET', '/api/v1/admin/logbook', { token: gate })).body
  check('the logbook knows who appointed the gate', book.entries[0]?.what === 'appoint-staff gate administrator /' && book.entries[0]?.peer === 'console' && book.entries[0]?.outcome === 'administrator in /', JSON.stringify(book))

  client.close()
  await server.stop()
  check('the journal and the logbook are whole', server.verify().clean)
  removeFolder(folder)
}

// Reads a ticket's QR code from its SVG with ZXing: the API has the text in no other form.
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'

const scale = 8

export function readBarcode(svg, scratch) {
  const side = Number(/viewBox="0 0 (\d+)/.exec(svg)[1]) * scale
  const pixels = Buffer.alloc(side * side, 255)
  for (const bar of svg.matchAll(/M(\d+) (\d+)h(\d+)v1h-/g)) {
    const [x, y, width] = bar.slice(1).map((number) => Number(number) * scale)
    for (let row = y; row < y + scale; row++) pixels.fill(0, row * side + x, row * side + x + width)
  }
  const file = join(scratch, 'barcode.pgm')
  writeFileSync(file, Buffer.concat([Buffer.from(`P5\n${side} ${side}\n255\n`), pixels]))
  return /^Text:\s+"?(CP1[\w-]+)/m.exec(execFileSync('ZXingReader', [file], { encoding: 'utf8' }))[1]
}

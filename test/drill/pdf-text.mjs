// The text of a PDF and where it stands, as Poppler reads it.
import { execFileSync } from 'node:child_process'
import { inflateSync } from 'node:zlib'

const pdftotext = (pdf, mode) => execFileSync('pdftotext', ['-q', mode, '-', '-'], { input: pdf, encoding: 'utf8' })

const streamsOf = (pdf) =>
  [...pdf.toString('latin1').matchAll(/FlateDecode[^]*?stream\n([^]*?)\nendstream/g)]
    .map(([, data]) => inflateSync(Buffer.from(data, 'latin1')).toString('latin1'))

// The words of each page: {text, left, top, right, bottom} in points. Poppler's box is as high as the font's size, and
// descenders reach a little further.
export const pagesOf = (pdf) =>
  pdftotext(pdf, '-bbox').split('<page ').slice(1).map((page) =>
    [...page.matchAll(/<word xMin="(.*?)" yMin="(.*?)" xMax="(.*?)" yMax="(.*?)">(.*?)<\/word>/g)].map(([, left, top, right, yMax, text]) =>
      ({ text, left: +left, right: +right, top: +top, bottom: +yMax + 0.08 * (yMax - top) })))

// Pairs of words that cover each other.
export function overlaps(words) {
  const shared = (a, b, start, end) => Math.min(a[end], b[end]) - Math.max(a[start], b[start])
  const covers = (a, b) => shared(a, b, 'left', 'right') > 0.5 && shared(a, b, 'top', 'bottom') > 0.5
  return words.flatMap((a, i) => words.slice(i + 1).filter((b) => covers(a, b)).map((b) => `${a.text} / ${b.text}`))
}

// Those of `texts` that the PDF does not have whole. Line breaks may fall anywhere.
export function missingTexts(pdf, texts) {
  const squeezed = (text) => text.replace(/[\s\p{Cf}]/gu, '')
  const printed = squeezed(pdftotext(pdf, '-raw'))
  return texts.filter((text) => !printed.includes(squeezed(text)))
}

// What each glyph in the PDF's fonts stands for. All letters that no font has share one glyph, the box, which stands for U+FFFD.
export const glyphTexts = (pdf) =>
  streamsOf(pdf)
    .flatMap((stream) => [...(stream.split('beginbfchar').slice(1).join('').matchAll(/^<\w+> <((?:\w{4})+)>$/gm))])
    .map(([, hex]) => Buffer.from(hex, 'hex').swap16().toString('utf16le'))

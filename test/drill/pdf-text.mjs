// The text of a PDF and where it stands, as Poppler reads it.
import { execFileSync } from 'node:child_process'
import { inflateSync } from 'node:zlib'

const pdftotext = (pdf, mode) => execFileSync('pdftotext', ['-q', mode, '-', '-'], { input: pdf, encoding: 'utf8' })

const streamsOf = (pdf) =>
  [...pdf.toString('latin1').matchAll(/FlateDecode[^]*?stream\n([^]*?)\nendstream/g)]
    .map(([, data]) => inflateSync(Buffer.from(data, 'latin1')).toString('latin1'))

// Where each run of text in a page's content stream starts, and its font size.
function runsOf(content) {
  let run
  return [...content.matchAll(/([\d.]+) 0 0 -[\d.]+ ([\d.]+) ([\d.]+) Tm|(-?[\d.]+) (-?[\d.]+) Td/g)].map(([, size, x, y, dx, dy]) =>
    (run = size ? { size: +size, x: +x, y: +y } : { size: run.size, x: run.x + dx * run.size, y: run.y - dy * run.size }))
}

// The words of each page: {text, left, top, right, bottom} in points. Poppler only guesses the size of fonts that are
// drawn glyph by glyph, so the height of a word comes from the run on its baseline.
export function pagesOf(pdf) {
  const contents = streamsOf(pdf).filter((stream) => stream.includes(' Tm\n'))
  return pdftotext(pdf, '-bbox').split('<page ').slice(1).map((page, index) => {
    const runs = runsOf(contents[index])
    return [...page.matchAll(/<word xMin="(.*?)" yMin="(.*?)" xMax="(.*?)" yMax="(.*?)">(.*?)<\/word>/g)].map(([, left, yMin, right, yMax, text]) => {
      const baseline = yMax - (yMax - yMin) * 0.35 / 1.3
      const distance = ({ x, y }) => 1000 * Math.abs(y - baseline) + (x > +left + 1 ? 500 : left - x)
      const { size } = runs.reduce((best, run) => (distance(run) < distance(best) ? run : best))
      return { text, left: +left, right: +right, top: baseline - 0.88 * size, bottom: baseline + 0.2 * size }
    })
  })
}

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

// What each glyph in the PDF's fonts stands for. All letters that no font has share one glyph, the box.
export const glyphTexts = (pdf) =>
  streamsOf(pdf)
    .flatMap((stream) => [...(stream.split('beginbfchar').slice(1).join('').matchAll(/^<\w+> <((?:\w{4})+)>$/gm))])
    .map(([, hex]) => Buffer.from(hex, 'hex').swap16().toString('utf16le'))

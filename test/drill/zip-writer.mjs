// Writers of zip archives and .xlsx workbooks, for generated test files.
import { gzipSync } from 'node:zlib'

function numbers(...fields) {
  return Buffer.concat(fields.map(([bytes, value]) => {
    const field = Buffer.alloc(bytes)
    field.writeUIntLE(value, 0, bytes)
    return field
  }))
}

// `entries` is a list of [name, content]. A name may be a Buffer, in any encoding.
export function zip(entries) {
  const files = []
  const directory = []
  let offset = 0
  for (const [path, content] of entries) {
    const name = Buffer.from(path)
    // A gzip member is a 10-byte header, the deflate stream, the CRC-32 and the size.
    const gzip = gzipSync(content)
    const packed = gzip.subarray(10, -8)
    const common = numbers([2, 20], [2, typeof path === 'string' ? 0x800 : 0], [2, 8], [2, 0], [2, 0x21],
      [4, gzip.readUInt32LE(gzip.length - 8)], [4, packed.length], [4, Buffer.byteLength(content)], [2, name.length], [2, 0])
    const file = Buffer.concat([numbers([4, 0x04034b50]), common, name, packed])
    directory.push(numbers([4, 0x02014b50], [2, 20]), common, numbers([2, 0], [2, 0], [2, 0], [4, 0], [4, offset]), name)
    files.push(file)
    offset += file.length
  }
  const listing = Buffer.concat(directory)
  const end = numbers([4, 0x06054b50], [4, 0], [2, entries.length], [2, entries.length], [4, listing.length], [4, offset], [2, 0])
  return Buffer.concat([...files, listing, end])
}

const escaped = (text) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')
const schemas = 'http://schemas.openxmlformats.org'
const main = `xmlns="${schemas}/spreadsheetml/2006/main"`
const relations = (targets) => `<Relationships xmlns="${schemas}/package/2006/relationships">${targets.map(([type, target], i) =>
  `<Relationship Id="rId${i + 1}" Type="${schemas}/officeDocument/2006/relationships/${type}" Target="${target}"/>`).join('')}</Relationships>`

// Excel's built-in number formats.
const formats = { general: 0, cents: 2, currency: 5, date: 14, time: 21, duration: 46 }

// A cell is a text, or { number, format } with a key of `formats`.
export function workbook(rows) {
  const strings = new Map()
  const cell = (value, place) => {
    if (typeof value !== 'string') return `<c r="${place}" s="${Object.keys(formats).indexOf(value.format)}"><v>${value.number}</v></c>`
    if (value === '') return ''
    if (!strings.has(value)) strings.set(value, strings.size)
    return `<c r="${place}" t="s"><v>${strings.get(value)}</v></c>`
  }
  const sheet = rows.map((row, r) =>
    `<row r="${r + 1}">${row.map((value, c) => cell(value, `${String.fromCharCode(65 + c)}${r + 1}`)).join('')}</row>`).join('')
  const part = (name, type) => `<Override PartName="/xl/${name}.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.${type}+xml"/>`
  return zip(Object.entries({
    '[Content_Types].xml': `<Types xmlns="${schemas}/package/2006/content-types"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>${
      part('workbook', 'sheet.main')}${part('worksheets/sheet1', 'worksheet')}${part('styles', 'styles')}${part('sharedStrings', 'sharedStrings')}</Types>`,
    '_rels/.rels': relations([['officeDocument', 'xl/workbook.xml']]),
    'xl/workbook.xml': `<workbook ${main} xmlns:r="${schemas}/officeDocument/2006/relationships"><sheets><sheet name="Sheet1" sheetId="1" r:id="rId1"/></sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': relations([['worksheet', 'worksheets/sheet1.xml'], ['styles', 'styles.xml'], ['sharedStrings', 'sharedStrings.xml']]),
    'xl/worksheets/sheet1.xml': `<worksheet ${main}><sheetData>${sheet}</sheetData></worksheet>`,
    'xl/styles.xml': `<styleSheet ${main}><cellXfs>${Object.values(formats).map((id) => `<xf numFmtId="${id}"/>`).join('')}</cellXfs></styleSheet>`,
    'xl/sharedStrings.xml': `<sst ${main}>${[...strings.keys()].map((text) => `<si><t xml:space="preserve">${escaped(text)}</t></si>`).join('')}</sst>`,
  }))
}

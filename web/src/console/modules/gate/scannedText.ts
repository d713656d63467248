const swapCase = (text: string) => text.replace(/[a-z]/gi, (letter) => (letter < 'a' ? letter.toLowerCase() : letter.toUpperCase()))

// The barcode in what a scanner or a person typed. It undoes full-width input, line wrapping, the
// symbology prefix that some scanners send (]z0, ]Q1), and Caps Lock.
export function cleanBarcode(typed: string): string {
  const text = typed.replaceAll('——', '_').normalize('NFKC').replace(/\s/g, '').replace(/^\][a-z]\w/i, '')
  return text.startsWith('cp1') ? swapCase(text) : text
}

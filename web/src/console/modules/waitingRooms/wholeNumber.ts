// A count as people type it, with full-width digits or thousands separators.
export function wholeNumber(typed: string): number | undefined {
  const text = typed.normalize('NFKC').trim()
  return /^(\d{1,9}|\d{1,3}([,. ]\d{3}){1,2})$/.test(text) ? Number(text.replace(/\D/g, '')) : undefined
}

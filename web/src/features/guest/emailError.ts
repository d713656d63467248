// A first check of an address as typed, full-width forms included. The server has the last word.
export function emailError(typed: string): 'emailMissing' | 'emailInvalid' | undefined {
  const email = typed.normalize('NFKC').trim()
  if (!email) return 'emailMissing'
  return /^[^\s@]+@[^\s@]+[.。][^\s@]+$/.test(email) ? undefined : 'emailInvalid'
}

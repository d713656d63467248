// Code points, as the server counts them.
const passwordLeast = 8

export const usernameOk = (text: string) => /^[A-Za-z0-9._-]{3,64}$/.test(text)
export const passwordOk = (text: string) => [...text].length >= passwordLeast
// The server checks the rest, and says what is wrong.
export const emailOk = (text: string) => /[@＠]/.test(text)
// Digits and separators, also full-width ones. The server knows which numbers exist.
export const isPhoneNumber = (text: string) => /^[+(\d][\d\s().\-/]+$/.test(text.normalize('NFKC').trim())

// People type a one-time code in groups, or in full-width digits.
export const oneTimeCode = (typed: string): string => typed.normalize('NFKC').replace(/\s/g, '')

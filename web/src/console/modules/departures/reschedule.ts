// Minutes as people type them: "15", "+15", "-10", also in full width or with a real minus sign.
export function signedMinutes(typed: string): number | undefined {
  const plain = typed.normalize('NFKC').trim().replace(/^[−–—]/, '-')
  return /^[+-]?\d{1,5}$/.test(plain) ? Number(plain) : undefined
}

// An RFC 3339 time so many minutes later, with the same offset.
export function laterBy(time: string, minutes: number): string {
  const wallClock = Date.parse(`${time.slice(0, 19)}Z`) + minutes * 60_000
  return new Date(wallClock).toISOString().slice(0, 19) + time.slice(19)
}

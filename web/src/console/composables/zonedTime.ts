// What the clocks of a time zone show at an instant, to the second, as a datetime-local field takes it.
export function wallClockIn(timeZone: string | undefined, instant: number | string): string {
  // Swedish dates are written as ISO 8601 has them.
  return new Date(instant).toLocaleString('sv-SE', { timeZone }).replace(' ', 'T')
}

function offsetAt(instant: number, timeZone: string | undefined): number {
  return Date.parse(`${wallClockIn(timeZone, instant)}Z`) - instant
}

// The instant that the value of a datetime-local field means in a time zone, in RFC 3339.
export function instantIn(timeZone: string | undefined, wallClock: string): string {
  const asUtc = Date.parse(`${wallClock}Z`)
  // The second step is for times near a change of the offset.
  const guess = asUtc - offsetAt(asUtc, timeZone)
  return new Date(asUtc - offsetAt(guess, timeZone)).toISOString()
}

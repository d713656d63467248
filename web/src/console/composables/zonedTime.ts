function offsetAt(instant: number, timeZone: string | undefined): number {
  // Swedish dates are written as ISO 8601 has them.
  const wallClock = new Date(instant).toLocaleString('sv-SE', { timeZone })
  return Date.parse(`${wallClock.replace(' ', 'T')}Z`) - instant
}

// The instant that the value of a datetime-local field means in a time zone, in RFC 3339.
export function instantIn(timeZone: string | undefined, wallClock: string): string {
  const asUtc = Date.parse(`${wallClock}Z`)
  // The second step is for times near a change of the offset.
  const guess = asUtc - offsetAt(asUtc, timeZone)
  return new Date(asUtc - offsetAt(guess, timeZone)).toISOString()
}

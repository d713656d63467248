// Swedish dates have the form of ISO 8601.
const wallClock = (instant: number, timeZone: string) => new Date(instant).toLocaleString('sv-SE', { timeZone }).replace(' ', 'T')

// The instant at which the clocks of a zone show the value of a datetime-local input. Nothing if it is
// incomplete, or is skipped when the clocks change.
export function instantIn(local: string, timeZone: string): string | undefined {
  const wanted = Date.parse(`${local}Z`)
  if (Number.isNaN(wanted)) return undefined
  const corrected = (guess: number) => guess + wanted - Date.parse(`${wallClock(guess, timeZone)}Z`)
  const instant = corrected(corrected(wanted))
  return corrected(instant) === instant ? new Date(instant).toISOString().replace('.000', '') : undefined
}

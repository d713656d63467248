// The short texts by which scripts name rides and parties.

/** A departure: the service and the number of its day, as in "11@2". */
export const runOf = ({ service, day }) => `${service}@${day}`
export const rideText = (ride) => `${runOf(ride)} ${ride.from}-${ride.to}`

/** "11@2 ALD-CED saver": a departure, then optionally two stops and a fare. */
export function parseRide(text) {
  const [service, day, from, to, fare] = text.split(/[@ -]/)
  return { service, day: Number(day), from, to, fare }
}

/** "adult.pass,adult.bicycle,child:1:lap". Passengers are called A, B, C and so on. */
export const parseParty = (text) => text.split(',').map((each, i) => {
  const [kind, ...items] = each.split('.')
  const [type, age, lap] = kind.split(':')
  return {
    who: String.fromCharCode(65 + i), type, age: age && Number(age), lap: Boolean(lap),
    hasPass: items.includes('pass'), extras: items.filter((item) => item !== 'pass'),
  }
})

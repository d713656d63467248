// A delay and a platform seven days from now, and blocked seats and closed sales a week after that.
import { leg } from '../lib/orders.mjs'
import { party, Shop } from './sales.mjs'

export async function seedDepartureStatus(context) {
  const [carol, admin] = ['carol', 'admin'].map((user) => new Shop(context, user))
  const [delayed, missed, blocked, closed] = await Promise.all([[7, 'X2'], [7, 'X3'], [14, 'X2'], [14, 'X3']].map((train) => carol.departure(...train)))
  const command = (departure, name, body) => admin.call('POST', `admin/departures/${departure}/${name}`, body)

  // The delay breaks this order's connection.
  await carol.pay(await carol.call('POST', 'orders', { legs: [leg(delayed, { to: 'BBB' }), leg(missed, { from: 'CCC' })], passengers: party(1) }))
  for (const platform of ['3', '7A']) await command(delayed, 'platform', { station: 'AAA', platform })
  await command(delayed, 'delay', { from: 'BBB', minutes: 50 })

  await command(blocked, 'block', { seats: ['1A', '1B'].map((seat) => ({ coach: '01', seat })), from: 'BBB', to: 'DDD' })
  await command(blocked, 'release', { seats: [{ coach: '01', seat: '1B' }] })
  await command(blocked, 'restock', { formation: 'long' })
  await command(closed, 'close', {})
}

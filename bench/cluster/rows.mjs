// The table rows of chepiao on PostgreSQL. The letters are those of docs/operations/capacity-planning.md.
import { best, judged } from '../bars.mjs'

const rate = (measure, ours, more) => ({ measure, ours, unit: '/s', ...more })
const cpu = (measure, ours) => ({ measure: `  CPU ${measure}`, ours, unit: ' µs' })
const bytes = (measure, ours) => ({ measure, ours, unit: ' B' })
const memory = (measure, ours) => ({ measure, ours: ours / 2 ** 20, unit: ' MiB' })

// The formulas and assumptions of that page.
function nationalRows(storage, costs) {
  const [tickets, peak, searches, busy] = [27e6, 3125, 1.6e6, 0.6]
  const cores = (measure, perSecond, us) => ({ measure: `national: ${measure}`, ours: (perSecond * us) / 1e6 / busy, unit: ' cores' })
  const yearly = (measure, each) => ({ measure: `national: ${measure}, a year`, ours: (tickets * each * 365) / 1e12, unit: ' TB' })
  return [
    cores('leader', peak, costs.purchase.leaderUs),
    cores('database primary', peak, costs.purchase.primaryUs),
    cores('each follower, to apply the journal', peak, costs.purchase.followerUs),
    cores('all followers, to forward purchases', 2 * peak, costs.forwardedHold.followerUs),
    cores('all followers, if every search is cached', searches, costs.searchOnFollower.followerUs),
    cores('all followers, if every search is planned anew', searches, costs.plannedSearch.followerUs),
    { measure: 'national: WAL, a day', ours: (tickets * storage.atAverage.wal) / 1e9, unit: ' GB' },
    yearly('each database server', storage.atAverage.tables),
    yearly("each node's store.db", storage.readModel),
  ]
}

export function clusterRows({ rates, storage, costs }) {
  const { replicated, embedded } = rates
  return [
    rate('holds on PostgreSQL with a synchronous standby, c=256', replicated.perSecond),
    rate('  against the embedded mode', replicated.perSecond, { rival: embedded.perSecond }),
    rate('  against one statement, without a standby (its best c)', replicated.perSecond, { rival: best(rates, 'sql_alone') }),
    rate('  against one statement, with the standby (its best c)', replicated.perSecond, { rival: best(rates, 'sql_with_standby') }),
    { measure: '  p99, against the embedded mode', ours: replicated.p99Ms, rival: embedded.p99Ms, unit: ' ms' },
    { ...cpu('of the leader, against the embedded mode', replicated.leaderUs), rival: embedded.leaderUs },
    cpu('of the primary', replicated.primaryUs),
    cpu('of the standby', replicated.standbyUs),
    rate('purchases, with one follower, c=256 (P)', costs.purchase.perSecond),
    cpu('of the leader (Cl)', costs.purchase.leaderUs),
    cpu('of the follower (Ca)', costs.purchase.followerUs),
    cpu('of the primary (Cd)', costs.purchase.primaryUs),
    rate('holds through the follower, c=64', costs.forwardedHold.perSecond),
    cpu('of the follower (Cf)', costs.forwardedHold.followerUs),
    rate('holds for new passengers, c=64', costs.newPassenger.perSecond),
    cpu('of the leader', costs.newPassenger.leaderUs),
    rate('searches on the leader, c=64', costs.searchOnLeader.perSecond),
    cpu('of the leader', costs.searchOnLeader.leaderUs),
    rate('searches on the follower, c=64', costs.searchOnFollower.perSecond),
    cpu('of the follower (Cs)', costs.searchOnFollower.followerUs),
    rate('searches with changes on the follower, not cached, c=8', costs.plannedSearch.perSecond),
    cpu('of the follower (Cu)', costs.plannedSearch.followerUs),
    bytes('WAL of a ticket, at the average rate (W)', storage.atAverage.wal),
    bytes('  at the peak rate', storage.atPeak.wal),
    bytes('tables of a ticket, at the average rate (T)', storage.atAverage.tables),
    bytes('  at the peak rate', storage.atPeak.tables),
    bytes('store.db of a ticket (R)', storage.readModel),
    memory('resident memory of the leader, idle', costs.idleBytes.leader),
    memory('  after these loads', costs.loadedBytes.leader),
    memory('resident memory of the follower, idle', costs.idleBytes.follower),
    memory('  after these loads', costs.loadedBytes.follower),
    ...nationalRows(storage, costs),
  ].map(judged)
}

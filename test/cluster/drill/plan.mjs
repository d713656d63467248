// The sequence of faults for the given counts.
import { freezePrimary, killPrimary } from './database-faults.mjs'
import * as stalls from './database-stalls.mjs'
import { killBroker } from './event-stream.mjs'
import { freezeLeader, killLeader, killLeaderDuringRefund, loseDisk, restartInTurn } from './node-faults.mjs'
import * as cuts from './partitions.mjs'
import { setClockAhead, setClockBack, shortenHolds, takeLeadersName } from './unfit-nodes.mjs'
import { upgrade } from './upgrade.mjs'

function restartOrUpgrade(drill, leader) {
  const { upgradeTo = drill.stack.program } = drill.options
  return (upgradeTo === drill.stack.program ? restartInTurn : upgrade)(drill, leader)
}

// Each option takes its faults in turn.
const FAULTS = {
  'leader-faults': [killLeader, freezeLeader, killLeaderDuringRefund, freezeLeader, killLeader, freezeLeader],
  'primary-kills': [killPrimary],
  'primary-freezes': [freezePrimary],
  partitions: [
    cuts.delayLeadersWrites, cuts.cutLeaderFromFollowers, cuts.cutPrimaryFromStandbys, cuts.isolatePrimary,
    cuts.cutLeaderFromDatabase, cuts.cutPrimaryFromEtcd, cuts.cutFollowerFromDatabase,
  ],
  'database-stalls': [stalls.lockEveryStore, stalls.freezeStandby, stalls.cutEveryNodeFromDatabase, stalls.endEverySession, stalls.lockClusterTables],
  'unfit-nodes': [setClockAhead, shortenHolds, setClockBack, takeLeadersName],
  'disk-losses': [loseDisk],
  'broker-kills': [killBroker],
  'rolling-restarts': [restartOrUpgrade],
}

/** A shuffled list of {fault, round}. */
export function planFaults(counts, random) {
  return random.shuffled(Object.entries(FAULTS).flatMap(([name, faults]) =>
    Array.from({ length: counts[name] }, (_, round) => ({ fault: faults[round % faults.length], round }))))
}

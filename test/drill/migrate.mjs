// Data on its way between folders and PostgreSQL: migration, backup, restore, and the files of a cluster.
import { startTrialCluster } from '../cluster/trial-cluster.mjs'
import { newCluster } from './migrate-cluster.mjs'
import { oldRelease } from './migrate-release.mjs'

export const title = 'migrate: data moves between folders and PostgreSQL, and stays the same'

export async function drill(check) {
  const trial = await startTrialCluster()
  try {
    await oldRelease(trial, check)
    await newCluster(trial, check)
  } finally {
    await trial.stop()
  }
}

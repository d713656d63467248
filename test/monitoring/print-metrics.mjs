// Prints a leader's /metrics, followed by the metrics that only a follower has.
import { scrape, withServers } from './servers.mjs'

await withServers(async ({ leader, follower }) => {
  const ofLeader = await scrape(leader)
  const families = (await scrape(follower)).split(/^(?=# HELP )/m)
  process.stdout.write(ofLeader + families.filter((family) => !ofLeader.includes(family.match(/^# HELP \S+ /)[0])).join(''))
})

// The time that each tier's suites may take, and the suites that use most of it.

/** Minutes on two cores, without the build, by preset and tier. */
const budgets = { 'dev quick': 3, 'dev ci': 19, 'dev extended': 24, 'asan ci': 3, 'asan extended': 6, 'tsan ci': 1 }
/** Some machines are 1.6 times slower, so only a larger excess shows that the suites have grown. */
const tolerance = 2

/** @param {{ name: string, times: string }[]} suites with their wall, user and system seconds @returns {string[]} */
export function costliest(suites) {
  return suites.map(({ name, times }) => {
    const [wall = 0, user = 0, system = 0] = times.match(/^(\d+) (\d+) (\d+)$/m)?.slice(1).map(Number) ?? []
    return { name, wall, cpu: user + system }
  }).sort((a, b) => b.cpu - a.cpu).slice(0, 10).map(({ name, wall, cpu }) => `  ${name.padEnd(34)} ${cpu} s of CPU in ${wall} s`)
}

/** @param {string} tier such as "dev quick" @param {number} minutes @returns {{ text: string, isBroken: boolean } | undefined} */
export function judgeBudget(tier, minutes) {
  const budget = budgets[tier]
  return budget && {
    text: `${tier}: the suites took ${minutes.toFixed(1)} minutes, ${minutes > budget ? 'OVER' : 'within'} their budget of ${budget}`,
    isBroken: minutes > budget * tolerance,
  }
}

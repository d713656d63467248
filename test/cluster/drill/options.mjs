// The command line of the cluster drill.
import { randomInt } from 'node:crypto'
import { accessSync, constants } from 'node:fs'
import { cpus } from 'node:os'
import { resolve } from 'node:path'
import { parseArgs } from 'node:util'

const USAGE = `usage: ./dev drill cluster [--short] [OPTION...]

  --leader-faults N  --primary-kills N  --primary-freezes N  --partitions N  --database-stalls N
  --unfit-nodes N  --disk-losses N  --broker-kills N  --rolling-restarts N  --unfenced
                           the faults; if any is given, the others are left out
  --stacks N               divide the faults among N clusters that run at the same time
  --upgrade-to PROGRAM     the first rolling restart upgrades to it, from an older cluster format
  --without kafka,prometheus
  --seed N                 the order of the faults and the clients' choices
  --summary FILE           write the results as JSON`

const FULL = { 'leader-faults': 500, 'primary-kills': 30, 'primary-freezes': 10, partitions: 50, 'database-stalls': 30, 'unfit-nodes': 12, 'disk-losses': 12, 'broker-kills': 4, 'rolling-restarts': 4 }
const SHORT = { 'leader-faults': 4, 'primary-kills': 1, 'primary-freezes': 1, partitions: 3, 'database-stalls': 3, 'unfit-nodes': 2, 'disk-losses': 1, 'broker-kills': 1, 'rolling-restarts': 1 }

function parse(args) {
  const texts = [...Object.keys(FULL), 'stacks', 'upgrade-to', 'without', 'seed', 'summary'].map((name) => [name, { type: 'string' }])
  const flags = ['short', 'unfenced', 'help'].map((name) => [name, { type: 'boolean' }])
  const { values } = parseArgs({ args, options: Object.fromEntries([...texts, ...flags]) })
  if (values.help) {
    console.log(USAGE)
    process.exit(0)
  }
  function number(name, otherwise) {
    if (values[name] !== undefined && !/^\d+$/.test(values[name])) throw new Error(`--${name} takes a whole number`)
    return Number(values[name] ?? otherwise)
  }
  const isCustom = [...Object.keys(FULL), 'unfenced'].some((name) => name in values)
  const preset = isCustom ? {} : values.short ? SHORT : FULL
  const options = {
    counts: Object.fromEntries(Object.keys(FULL).map((name) => [name, number(name, preset[name] ?? 0)])),
    unfenced: values.unfenced ?? !isCustom,
    // With fewer than two cores each, the stacks slow each other down and the takeover times mean nothing.
    stacks: number('stacks', preset === FULL ? Math.min(4, Math.ceil(cpus().length / 2)) : 1),
    seed: number('seed', values.short ? 1 : randomInt(1e6)),
    without: values.without?.split(',') ?? [],
    upgradeTo: values['upgrade-to'] && resolve(values['upgrade-to']),
    summary: values.summary,
  }
  if (options.stacks === 0) throw new Error('--stacks must be at least 1')
  if (!options.without.every((name) => ['kafka', 'prometheus'].includes(name))) throw new Error('--without takes kafka and prometheus')
  if (options.without.includes('kafka')) options.counts['broker-kills'] = 0
  if (options.upgradeTo) accessSync(options.upgradeTo, constants.X_OK)
  return options
}

export function readOptions(args) {
  try {
    return parse(args)
  } catch (error) {
    console.error(`${error.message}\n${USAGE}`)
    process.exit(2)
  }
}

/** The options of one of the stacks. The first one also does the unfenced run. */
export function shareOf(options, index) {
  const share = ([name, count]) => [name, Math.floor((count + options.stacks - 1 - index) / options.stacks)]
  return { ...options, counts: Object.fromEntries(Object.entries(options.counts).map(share)), seed: options.seed + index, unfenced: options.unfenced && index === 0 }
}

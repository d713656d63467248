// The cluster drill: `node test/cluster/drill/run.mjs --help`. Each stack gets a process, so that their proxies do not delay each other.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { readOptions, shareOf } from './options.mjs'
import { Report } from './report.mjs'
import { runScenario } from './scenario.mjs'

async function runStack(options, index) {
  const share = shareOf(options, index)
  const child = fork(fileURLToPath(import.meta.url), [], { env: { ...process.env, CHEPIAO_DRILL_STACK: JSON.stringify({ share, index }) } })
  let result
  child.on('message', (message) => (result = message))
  await once(child, 'close')
  const report = new Report()
  if (result) report.add(result)
  else report.note('the drill runs to its end', [`stack ${index + 1} ended without a result`])
  return { seed: share.seed, report }
}

async function main() {
  const options = readOptions(process.argv.slice(2))
  const stacks = await Promise.all(Array.from({ length: options.stacks }, (_, index) => runStack(options, index)))
  const total = new Report()
  for (const { report } of stacks) total.add(report)
  if (options.summary) {
    const summary = (report) => ({ passed: report.failed.length === 0, percentiles: report.percentiles(), ...report })
    const all = { seconds: Math.round(performance.now() / 1000), ...summary(total), stacks: stacks.map(({ seed, report }) => ({ seed, ...summary(report) })) }
    writeFileSync(options.summary, `${JSON.stringify(all, null, 2)}\n`)
  }
  total.print()
  process.exitCode = total.failed.length === 0 ? 0 : 1
}

if (process.env.CHEPIAO_DRILL_STACK) {
  const { share, index } = JSON.parse(process.env.CHEPIAO_DRILL_STACK)
  process.on('disconnect', () => process.exit(1))
  const report = await runScenario(share, (text) => console.log(share.stacks > 1 ? `stack ${index + 1} ${text}` : text))
  process.send(report, () => process.exit(0))
} else {
  await main()
}

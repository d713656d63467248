// Lighthouse's phone profile on the demo shop. Results depend on the machine's load, so no test runs this.
// Usage: CHEPIAO=build/release/chepiao node web/scripts/lighthouse.mjs [--against COMMIT] [--runs N]
// It prints the median scores of the search and results pages. With --against, it compares the results page's blocking time
// with that of the commit's shop instead, in alternating runs on the same server.
import { execFile } from 'node:child_process'
import { parseArgs, promisify } from 'node:util'
import { closeNow, startServer } from '../e2e/console/server.mjs'
import { buildShop, serveShop } from './baseline-shop.mjs'

const categories = ['performance', 'accessibility']
const metrics = ['first-contentful-paint', 'largest-contentful-paint', 'total-blocking-time', 'cumulative-layout-shift']
const resultsPage = `/journeys?from=VNP&to=AOH&date=${new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10)}`

const { values: options } = parseArgs({ options: { against: { type: 'string' }, runs: { type: 'string' } } })
const runCount = Number(options.runs ?? (options.against ? 9 : 5))
if (!(runCount > 0 && runCount % 2 === 1)) throw new Error('--runs must be an odd number')

const medianBy = (runs, value) => [...runs].sort((a, b) => value(a) - value(b))[(runs.length - 1) / 2]

async function audit(url, only = categories) {
  const flags = ['--quiet', '--output=json', `--only-categories=${only}`, '--chrome-flags=--headless --no-sandbox --disable-gpu --disable-background-networking']
  const env = { ...process.env, CHROME_PATH: process.env.CHROMIUM ?? '/usr/bin/chromium' }
  const { stdout } = await promisify(execFile)('npx', ['--yes', 'lighthouse@12.6.1', url, '--no-enable-error-reporting', ...flags], { env, maxBuffer: 1 << 26 })
  return JSON.parse(stdout)
}

async function printScores(server) {
  for (const path of ['/', resultsPage]) {
    const runs = []
    while (runs.length < runCount) runs.push(await audit(server.url + path))
    const median = medianBy(runs, (run) => run.categories.performance.score)
    const scripts = median.audits['resource-summary'].details.items.find(({ resourceType }) => resourceType === 'script')
    console.log(path)
    for (const name of categories) console.log(`  ${name} ${Math.round(median.categories[name].score * 100)}`)
    console.log(`  performance in each run ${runs.map((run) => Math.round(run.categories.performance.score * 100)).join(', ')}`)
    for (const name of metrics) console.log(`  ${name} ${median.audits[name].displayValue}`)
    console.log(`  scripts ${scripts.transferSize} bytes transferred`)
  }
}

async function blockingTime(proxy) {
  const { audits } = await audit(`http://127.0.0.1:${proxy.address().port}${resultsPage}`, ['performance'])
  // A page that shows no results would block very little.
  const searches = audits['network-requests'].details.items.filter(({ url }) => url.includes('/api/v1/journeys?'))
  if (!searches.length || searches.some(({ statusCode }) => statusCode !== 200)) throw new Error('the page got no results')
  return { ms: audits['total-blocking-time'].numericValue, paint: audits['largest-contentful-paint'].numericValue, elements: audits['dom-size'].numericValue }
}

async function printComparison({ program }, commit) {
  // Both are behind the same kind of proxy.
  const shops = [
    { name: 'this build', proxy: await serveShop(program.port), runs: [] },
    { name: commit, proxy: await serveShop(program.port, buildShop(commit)), runs: [] },
  ]
  try {
    const turns = [...shops]
    for (let round = 0; round < runCount; ++round) for (const { proxy, runs } of turns.reverse()) runs.push(await blockingTime(proxy))
  } finally {
    for (const { proxy } of shops) closeNow(proxy)
  }
  const [ours, baseline] = shops.map(({ name, runs }) => {
    const median = (figure) => Math.round(medianBy(runs, (run) => run[figure])[figure])
    console.log(`${name}: blocking time ${median('ms')} ms, the median of ${runs.map(({ ms }) => Math.round(ms)).join(', ')}; largest paint ${median('paint')} ms; ${median('elements')} elements`)
    return median('ms')
  })
  console.log(`ratio ${(ours / baseline).toFixed(2)}`)
}

const server = await startServer()
try {
  await (options.against ? printComparison(server, options.against) : printScores(server))
} finally {
  await server.stop()
}

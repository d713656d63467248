// Lighthouse's phone profile on the search and results pages of the demo shop: the median of five runs.
// Usage: CHEPIAO=build/release/chepiao node web/scripts/lighthouse.mjs. Scores depend on the machine's load, so no test runs this.
import { execFileSync } from 'node:child_process'
import { startServer } from '../e2e/console/server.mjs'

const categories = ['performance', 'accessibility']
const metrics = ['first-contentful-paint', 'largest-contentful-paint', 'total-blocking-time', 'cumulative-layout-shift']

function audit(url) {
  const flags = ['--quiet', '--output=json', `--only-categories=${categories}`, '--chrome-flags=--headless --no-sandbox --disable-gpu --disable-background-networking']
  const env = { ...process.env, CHROME_PATH: process.env.CHROMIUM ?? '/usr/bin/chromium' }
  return JSON.parse(execFileSync('npx', ['--yes', 'lighthouse@12.6.1', url, '--no-enable-error-reporting', ...flags], { env, maxBuffer: 1 << 26 }))
}

const server = await startServer()
try {
  const date = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10)
  for (const path of ['/', `/journeys?from=VNP&to=AOH&date=${date}`]) {
    const runs = [1, 2, 3, 4, 5].map(() => audit(server.url + path)).sort((a, b) => a.categories.performance.score - b.categories.performance.score)
    const median = runs[2]
    const scripts = median.audits['resource-summary'].details.items.find(({ resourceType }) => resourceType === 'script')
    console.log(path)
    for (const name of categories) console.log(`  ${name} ${Math.round(median.categories[name].score * 100)}`)
    console.log(`  performance in each run ${runs.map((run) => Math.round(run.categories.performance.score * 100)).join(', ')}`)
    for (const name of metrics) console.log(`  ${name} ${median.audits[name].displayValue}`)
    console.log(`  scripts ${scripts.transferSize} bytes transferred`)
  }
} finally {
  await server.stop()
}

// Tests of the alert rules and dashboards against a real Prometheus that scrapes a real cluster.
// Usage: bash tools/with-postgres.sh node test/monitoring/run.mjs
import assert from 'node:assert/strict'
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { files, read, root } from '../../tools/reference/repository.mjs'
import { reservePorts } from '../cluster/ports.mjs'
import { until } from '../cluster/wait.mjs'
import { runCases } from '../dev/cases.mjs'
import { withServers } from './servers.mjs'

const RULES = 'deploy/prometheus/alerts.yml'
const CASES = 'test/monitoring/alerts.test.yml'

const dashboardQueries = files
  .filter((file) => file.startsWith('deploy/grafana/dashboards/'))
  .flatMap((file) => JSON.parse(read(file)).panels.flatMap((panel) => panel.targets ?? []))
  .map(({ expr }) => expr.replaceAll('$instance', '.+').replaceAll('$__rate_interval', '5m'))

function promtool(...words) {
  const { status, stdout, stderr, error } = spawnSync('promtool', words, { cwd: root, encoding: 'utf8' })
  assert.equal(status, 0, error?.message ?? stdout + stderr)
}

async function startPrometheus(folder, nodes) {
  const address = `127.0.0.1:${(await reservePorts())()}`
  writeFileSync(join(folder, 'prometheus.yml'), JSON.stringify({
    global: { scrape_interval: '1s', evaluation_interval: '1s' },
    rule_files: [join(root, RULES)],
    scrape_configs: [{ job_name: 'chepiao', static_configs: [{ targets: nodes.map(({ port }) => `127.0.0.1:${port}`) }] }],
  }))
  const child = spawn('prometheus', ['--config.file=prometheus.yml', '--storage.tsdb.path=tsdb', `--web.listen-address=${address}`], { cwd: folder, stdio: 'ignore' })
  await once(child, 'spawn')
  const exited = once(child, 'exit')
  async function api(path, parameters) {
    const answer = await (await fetch(`http://${address}/api/v1/${path}?${new URLSearchParams(parameters)}`)).json()
    assert.equal(answer.status, 'success', `${parameters?.query}: ${answer.error}`)
    return answer.data
  }
  return {
    query: async (query) => (await api('query', { query })).result,
    rules: async () => (await api('rules')).groups.flatMap((group) => group.rules),
    stop: () => child.kill('SIGKILL') && exited,
  }
}

// Each metric of an expression, alone and with each of its label matchers. A misspelt one selects nothing.
function selectorsIn(expression) {
  return [...expression.matchAll(/\b((?:chepiao|process)_\w+|up\b)(?:\{(.*?")\})?/g)].flatMap(([, name, matchers = '']) => [
    name,
    ...[...matchers.matchAll(/(\w+)[=!~]+"[^"]*"/g)].flatMap(([matcher, label]) => [`${name}{${matcher}}`, `${name}{${label}!=""}`]),
  ])
}

await withServers(async ({ leader, follower, folder, orderSpans }) => {
  const prometheus = await startPrometheus(folder, [leader, follower])
  // Over a range, because a scrape that times out on a busy machine leaves a gap.
  const hasData = async (query) => (await prometheus.query(`(${query})[2m:1s]`)).length > 0
  async function withoutData(queries) {
    const empty = []
    for (const query of new Set(queries)) if (!(await hasData(query))) empty.push(query)
    return empty
  }
  const untilScraped = () => until('four scrapes of each node', async () => (await prometheus.query('count_over_time(chepiao_ready[5m]) > 3')).length === 2)

  try {
    await runCases({
      'promtool accepts the configuration and the rules'() {
        promtool('check', 'config', '--lint-fatal', 'deploy/prometheus/prometheus.yml')
      },
      'the alerts fire when they should, and only then'() {
        promtool('test', 'rules', CASES)
      },
      async 'every alert has a case and a runbook entry, and the runbook has no others'() {
        await untilScraped()
        const rules = await prometheus.rules()
        const entries = [...read('docs/operations/runbook.md').matchAll(/^### (\w+)$/gm)].map((match) => match[1])
        assert.deepEqual(entries.sort(), rules.map(({ name }) => name).sort())
        for (const { name, annotations } of rules) {
          assert.equal(annotations.runbook, `docs/operations/runbook.md#${name.toLowerCase()}`)
          assert.ok(read(CASES).includes(`"${name}"`), `no case fires ${name}`)
        }
      },
      async 'every metric and label that a rule or a dashboard names exists'() {
        const expressions = [...(await prometheus.rules()).map(({ query }) => query), ...dashboardQueries]
        assert.deepEqual(await withoutData([...expressions.flatMap(selectorsIn), 'chepiao_misspelt']), ['chepiao_misspelt'])
      },
      async 'every dashboard query returns data'() {
        assert.ok(dashboardQueries.length > 0)
        assert.deepEqual(await withoutData(dashboardQueries), [])
      },
      async 'every rule evaluates, and the missing standby is noticed'() {
        await until('an evaluation of every rule', async () => (await prometheus.rules()).every(({ health }) => health !== 'unknown'))
        assert.deepEqual((await prometheus.rules()).filter(({ health }) => health !== 'ok'), [])
        await until('the alert', () => hasData('ALERTS{alertname="ChepiaoNoSynchronousStandby"}'))
      },
      "a forwarded request is one trace: the leader's span is a child of the follower's"() {
        assert.equal(orderSpans.length, 2)
        const [first, child] = orderSpans.sort((a, b) => ('parentSpanId' in a) - ('parentSpanId' in b))
        assert.deepEqual([child.traceId, child.parentSpanId], [first.traceId, first.spanId])
      },
    })
  } finally {
    await prometheus.stop()
  }
})

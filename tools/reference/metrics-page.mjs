// The metrics reference, from /metrics of a running leader and follower.
import { execFileSync } from 'node:child_process'
import { code, page, table } from './markdown.mjs'
import { files, read, root } from './repository.mjs'

export const metricsText = () =>
  execFileSync('bash', ['tools/with-postgres.sh', process.execPath, 'test/monitoring/print-metrics.mjs'], { cwd: root, encoding: 'utf8', maxBuffer: 1 << 26 })

function familiesOf(text) {
  return [...text.matchAll(/^# HELP (\S+) (.*)\n# TYPE \1 (\w+)\n((?:[^#].*\n)*)/gm)].map(
    ([, name, help, type, samples]) => {
      if (!samples) throw new Error(`${name} has no sample, so its labels are unknown; cause one before the scrape`)
      const labels = new Set([...samples.matchAll(/[{,](\w+)="/g)].map((match) => match[1]))
      labels.delete('le')
      return { name, help, type, labels: [...labels] }
    },
  )
}

export function metricsPage() {
  const families = familiesOf(metricsText()).sort((a, b) => (a.name < b.name ? -1 : 1))
  const sources = files.filter((file) => file.startsWith('src/')).map(read).filter((text) => text.includes('metric_list'))
  const inSource = sources.flatMap((text) => text.match(/(?<=")chepiao_\w+(?=")/g) ?? [])
  const missing = inSource.filter((name) => !families.some((family) => family.name === name))
  if (missing.length > 0) throw new Error(`the server did not report ${missing.join(', ')}`)
  return page(
    '# Metrics',
    '`GET /metrics` on the address of `--metrics-listen` returns these in the Prometheus text format. [Monitoring](../operations/monitoring-and-overload.md#alerts)\n' +
      'has alert rules and dashboards for them. Some exist only in some set-ups:',
    table(
      ['metrics', 'reported'],
      [
        ['`chepiao_letters_*`', 'with `--mail-server`'],
        ['`chepiao_event_relay_*`', 'with `--kafka` or `--webhooks`'],
        ['`chepiao_cluster_*`', 'with `--database`'],
        ['`chepiao_follower_*`, `chepiao_forwarded_*`', 'by followers, which have none of the metrics of selling'],
      ],
    ),
    table(
      ['name', 'type', 'labels', 'description'],
      families.map(({ name, type, labels, help }) => [code(name), type, labels.map(code).join(', '), help]),
    ),
  )
}

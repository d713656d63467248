// Prometheus for the local stack, with the alert rules of deploy/prometheus.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { statusOf, until } from './wait.mjs'

export class Prometheus {
  constructor(processes, port) {
    Object.assign(this, { processes, port })
  }

  /** With `hastyAlerts` the rules keep their expressions, and fire after a second. */
  async start({ nodes }, { hastyAlerts }) {
    const { folder } = this.processes
    const rules = readFileSync(new URL('../../deploy/prometheus/alerts.yml', import.meta.url), 'utf8')
    writeFileSync(join(folder, 'alerts.yml'), hastyAlerts ? rules.replace(/^( +for): \S+$/gm, '$1: 1s') : rules)
    const interval = hastyAlerts ? '1s' : '5s'
    writeFileSync(join(folder, 'prometheus.yml'), JSON.stringify({
      global: { scrape_interval: interval, evaluation_interval: interval },
      rule_files: ['alerts.yml'],
      scrape_configs: [{ job_name: 'chepiao', static_configs: [{ targets: nodes.map((node) => `127.0.0.1:${node.metricsPort}`) }] }],
    }))
    this.processes.start('prometheus', 'prometheus', ['--config.file=prometheus.yml', '--storage.tsdb.path=prometheus', `--web.listen-address=127.0.0.1:${this.port}`])
    await until('Prometheus', async () => (await statusOf(this.port, '/-/ready')) === 200)
  }

  async #alertNames(query) {
    const { data } = await (await fetch(`http://127.0.0.1:${this.port}/api/v1/query?${new URLSearchParams({ query })}`)).json()
    return [...new Set(data.result.map(({ metric }) => metric.alertname))].sort()
  }

  firing() {
    return this.#alertNames('ALERTS{alertstate="firing"}')
  }

  everFired() {
    return this.#alertNames('last_over_time(ALERTS{alertstate="firing"}[1d])')
  }
}

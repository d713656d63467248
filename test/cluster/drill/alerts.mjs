// The alerts that the drill's faults must raise.
import { until } from '../wait.mjs'

export class Alerts {
  #seen = new Set()

  /** Without Prometheus nothing is expected. */
  constructor(prometheus, report) {
    Object.assign(this, { prometheus, report })
  }

  /** Waits until each has fired. Only the first fault of its kind has to last that long. */
  async expect(...names) {
    for (const name of names.filter((each) => this.prometheus && !this.#seen.has(each))) {
      this.#seen.add(name)
      const fired = until(name, async () => (await this.prometheus.everFired()).includes(name), { seconds: 60, every: 250 })
      this.report.note(`Prometheus fires ${name}`, await fired.then(() => [], (error) => [error.message]))
    }
  }

  /** Waits until those alerts have stopped firing. */
  async expectResolved() {
    if (this.#seen.size === 0) return
    const firing = async () => (await this.prometheus.firing()).filter((name) => this.#seen.has(name))
    await until('the alerts to resolve', async () => (await firing()).length === 0, { seconds: 60, every: 250 }).catch(() => {})
    this.report.note('those alerts resolve when the cluster is healthy', await firing())
  }
}

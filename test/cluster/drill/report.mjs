// The results of one stack's drill, and of several together.

export class Report {
  /** For each check, what was found against it. */
  checks = {}
  faults = {}
  acknowledged = {}
  exits = {}
  /** Lists of milliseconds. */
  times = {}

  /** Adds to a check. It passes if nothing is ever found. */
  note(check, findings) {
    this.checks[check] = [...(this.checks[check] ?? []), ...findings.map(String)].slice(0, 100)
  }

  measure(name, milliseconds) {
    (this.times[name] ??= []).push(Math.round(milliseconds))
  }

  count(group, name, amount = 1) {
    this[group][name] = (this[group][name] ?? 0) + amount
  }

  get failed() {
    return Object.keys(this.checks).filter((check) => this.checks[check].length > 0)
  }

  add(other) {
    for (const [check, findings] of Object.entries(other.checks)) this.note(check, findings)
    for (const [name, times] of Object.entries(other.times)) times.forEach((each) => this.measure(name, each))
    for (const group of ['faults', 'acknowledged', 'exits']) {
      for (const [name, amount] of Object.entries(other[group])) this.count(group, name, amount)
    }
  }

  percentiles() {
    return Object.fromEntries(Object.entries(this.times).map(([name, times]) => {
      const sorted = [...times].sort((a, b) => a - b)
      const at = (share) => sorted[Math.ceil(sorted.length * share) - 1]
      return [name, { count: sorted.length, p50: at(0.5), p99: at(0.99), max: at(1) }]
    }))
  }

  print() {
    const listed = (counts) => Object.entries(counts).map(([name, count]) => `${name} ${count}`).join(', ')
    for (const group of ['faults', 'acknowledged', 'exits']) console.log(`${group}: ${listed(this[group])}`)
    for (const [name, figures] of Object.entries(this.percentiles())) console.log(`${name}, ms to the next sale: ${listed(figures)}`)
    for (const [check, findings] of Object.entries(this.checks)) {
      console.log(`  ${findings.length > 0 ? 'FAILED' : 'ok    '} ${check}`)
      for (const finding of findings.slice(0, 5)) console.log(`         ${finding.slice(0, 1000)}`)
    }
    console.log(`${Object.keys(this.checks).length - this.failed.length} passed, ${this.failed.length} failed`)
  }
}

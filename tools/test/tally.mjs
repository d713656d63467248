// Counts of passed and failed tests, read from what suites print.
import { appendFileSync } from 'node:fs'

/**
 * A suite that exits with an error, or passes nothing, has at least one failure. Only the lack of real feeds excuses the latter.
 * @param {string} output of a GoogleTest program, or text that ends with "N passed, M failed"
 * @param {number} status its exit status
 * @returns {{ passed: number, failed: number, skipped: number }}
 */
export function countTests(output, status) {
  const last = (pattern) => [...output.matchAll(pattern)].at(-1)
  const gtest = (label) => Number(last(new RegExp(`^\\[ +${label} +\\] (\\d+) tests?\\b`, 'gm'))?.[1] ?? 0)
  const plain = last(/^(\d+) passed, (\d+) failed(?:, (\d+) skipped)?/gm)
  const counts = /^\[==========\]/m.test(output)
    ? { passed: gtest('PASSED'), failed: gtest('FAILED'), skipped: gtest('SKIPPED') }
    : { passed: Number(plain?.[1] ?? 0), failed: Number(plain?.[2] ?? 0), skipped: Number(plain?.[3] ?? 0) }
  const lacksFeeds = skippedTests(output).some(({ reason }) => reason.includes('CHEPIAO_SHARED_DATA'))
  if (counts.failed === 0 && (status !== 0 || (counts.passed === 0 && !lacksFeeds))) counts.failed = 1
  return counts
}

/**
 * @param {string} output of a GoogleTest program, or text with lines "SKIPPED test: reason"
 * @returns {{ test: string, reason: string }[]}
 */
export function skippedTests(output) {
  const gtest = [...output.matchAll(/: Skipped\n(.*)\n[^]*?\[ {2}SKIPPED \] ([^\s,]+)/g)].map(([, reason, test]) => ({ test, reason }))
  const plain = [...output.matchAll(/^ *SKIPPED (.+?): (.+)$/gm)].map(([, test, reason]) => ({ test, reason }))
  return [...gtest, ...plain]
}

const sentence = ({ passed, failed, skipped }) => `${passed} passed, ${failed} failed${skipped ? `, ${skipped} skipped` : ''}`

/**
 * The end of a suite's output, then its failures. They come last, because a CI service may show only the end of a log.
 * @param {string} output
 * @returns {string}
 */
export function excerpt(output) {
  const lines = output.trimEnd().split('\n')
  // GoogleTest's summary repeats the names of the failed tests, and says nothing of the cause.
  const isFailure = (line) => /Failure$|CHECK failed|ERROR: |SUMMARY: |FAILED(?! TEST| {2}\])|^not ok|^ *FAIL (?!.*not reached)/.test(line)
  const found = new Set(lines.flatMap((line, at) => (isFailure(line) ? Array.from({ length: 7 }, (_, i) => at + i) : [])))
  const failures = lines.filter((_, at) => found.has(at)).slice(0, 80)
  return [...lines.slice(-25), '...', ...failures].map((line) => `      | ${line}`).join('\n')
}

export class Tally {
  total = { passed: 0, failed: 0, skipped: 0 }
  /** @type {Map<string, string[]>} */
  #skippedByReason = new Map()

  /** Prints a line for the suite, and its output if it failed. @returns {boolean} whether it passed */
  add(name, output, status) {
    const counts = countTests(output, status)
    for (const key of Object.keys(counts)) this.total[key] += counts[key]
    console.log(`  ${name.padEnd(34)} ${sentence(counts)}`)
    for (const { test, reason } of skippedTests(output)) {
      this.#skippedByReason.set(reason, [...(this.#skippedByReason.get(reason) ?? []), `${name}: ${test}`])
    }
    if (counts.failed > 0) {
      console.log(excerpt(output))
      // CI repeats these at its end, because the middle of a long log may be cut off.
      if (process.env.CHEPIAO_FAILURES) appendFileSync(process.env.CHEPIAO_FAILURES, `${name}\n${excerpt(output)}\n`)
    }
    return counts.failed === 0
  }

  /** Prints the skipped tests and the closing line, and sets the exit code. */
  finish() {
    for (const [reason, tests] of this.#skippedByReason) console.log([`Skipped (${reason})`, ...tests].join('\n    '))
    console.log(sentence(this.total))
    process.exitCode = this.total.failed === 0 ? 0 : 1
  }
}

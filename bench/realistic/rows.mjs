// The table rows of the realistic benchmark. The bars against the baseline are meant for the default one.
import { judged } from '../bars.mjs'

/** @typedef {{ ours: Record<string, number>, baseline?: Record<string, number> }} Medians */

/** @param {Medians} medians */
function rowMakers({ ours, baseline }) {
  const row = (measure, name, unit, more) => ({ measure, ours: ours[name], unit, ...more })
  const versus = (measure, name, unit, bar) => row(measure, name, unit, baseline && { rival: baseline[name], ...bar })
  return { row, versus }
}

/** @param {Medians} medians */
export function pageRows(medians) {
  const { row, versus } = rowMakers(medians)
  const titles = { direct: 'results pages while seats sell, against the baseline', changes: 'the same with changes' }
  return Object.entries(titles).flatMap(([kind, title]) => [
    versus(title, `${kind}_pages_per_second`, '/s', { atLeast: 2 }),
    versus('  their p99', `${kind}_page_p99_ms`, ' ms'),
    versus('  purchases meanwhile', `${kind}_purchases_per_second`, '/s'),
    versus('  pages with a purchase each, against the baseline', `${kind}_paired_pages_per_second`, '/s'),
    row("  the same against nginx with the pages' bytes", `${kind}_paired_pages_per_second`, '/s', { rival: medians.ours[`${kind}_nginx_pages_per_second`] }),
  ]).map(judged)
}

/** @param {Medians} medians */
export function realisticRows(medians) {
  const { ours } = medians
  const { row, versus } = rowMakers(medians)
  return [
    ...pageRows(medians),
    versus('realistic mix: requests, against the baseline', 'mix_per_second', '/s'),
    versus('  their p99', 'mix_p99_ms', ' ms'),
    versus('  p99 of its holds', 'mix_hold_p99_ms', ' ms'),
    row('holds with new travellers and all checks, against easy ones', 'checked_holds_per_second', '/s', { rival: ours.easy_holds_per_second }),
    versus('  against the baseline', 'checked_holds_per_second', '/s'),
    row('search while selling, against an idle search', 'selling_searches_per_second', '/s', { rival: ours.idle_searches_per_second }),
    row('  holds meanwhile', 'selling_holds_per_second', '/s'),
    versus('in process: durable holds, against the baseline', 'in_process_per_second', '/s'),
    versus('replay: records, against the baseline', 'replayed_records_per_second', '/s'),
  ].map(judged)
}

/** Its part of `figures` in the result file. Ratios to the baseline are there only if it ran. */
export function realisticFigures({ ours, baseline }) {
  const ofBaseline = (name) => baseline && ours[name] / baseline[name]
  return {
    pages: ours.direct_pages_per_second,
    pages_of_baseline: ofBaseline('direct_pages_per_second'),
    pages_with_changes: ours.changes_pages_per_second,
    pages_with_changes_of_baseline: ofBaseline('changes_pages_per_second'),
    realistic_requests: ours.mix_per_second,
    realistic_p99_ms: ours.mix_p99_ms,
    realistic_of_baseline: ofBaseline('mix_per_second'),
    realistic_p99_of_baseline: ofBaseline('mix_p99_ms'),
    checked_holds: ours.checked_holds_per_second,
    checked_holds_of_easy: ours.checked_holds_per_second / ours.easy_holds_per_second,
    checked_holds_of_baseline: ofBaseline('checked_holds_per_second'),
    search_selling_of_idle: ours.selling_searches_per_second / ours.idle_searches_per_second,
    pipeline_of_baseline: ofBaseline('in_process_per_second'),
    replay_speed_of_baseline: ofBaseline('replayed_records_per_second'),
  }
}

// The choice of suites for a run of `./dev test`. Each suite has a tier: quick, ci, extended or full (cmake/suite.cmake).
import { answersTo } from './suites.mjs'

/** @typedef {import('./suites.mjs').Suite} Suite */
/** @typedef {{ ci?: boolean, extended?: boolean, sanitizers?: boolean, full?: boolean }} Options */

/** @param {Options} options @param {string[]} words @returns {Record<string, string[]>} the tiers to run on each preset */
export function tiersByPreset({ ci, extended, sanitizers, full }, words) {
  if (full) return { dev: ['quick', 'ci', 'extended'], asan: ['ci', 'extended', 'full'], tsan: ['ci', 'full'], release: ['full'] }
  if (!ci && !extended && !sanitizers) return { dev: words.length > 0 ? ['quick', 'ci', 'extended'] : ['quick'] }
  const wanted = { dev: { ci, extended }, asan: { ci: sanitizers, extended: extended || (sanitizers && words.length > 0) }, tsan: { ci: sanitizers } }
  const chosen = Object.entries(wanted).map(([preset, tiers]) => [preset, Object.keys(tiers).filter((tier) => tiers[tier])])
  return Object.fromEntries(chosen.filter(([, tiers]) => tiers.length > 0))
}

/**
 * Without --full, a suite of that tier runs only when it is given by its whole name.
 * @param {Suite[]} suites @param {string[]} tiers @param {string[]} words @param {Options} options @returns {Suite[]}
 */
export function choose(suites, tiers, words, { full }) {
  return suites.filter((suite) => tiers.includes(suite.tier)
    ? words.length === 0 || words.some((word) => answersTo(suite, word))
    : !full && words.includes(suite.name))
}

// The tax of sales, worked out from the company's data and the manual alone. A line is {rate, net, tax}, and a rate is "DE:190".
import { borders, dateOf, distance, homeCountry, pass, services } from '../company.mjs'
import { sum } from '../prices.mjs'
import { stopIndex } from '../tally.mjs'

export const grossOf = ({ net, tax }) => net + tax

export function lineOf(rate, gross) {
  const net = Math.round(gross * 1000 / (1000 + Number(rate.split(':')[1])))
  return { rate, net, tax: gross - net }
}

/** Rounds the running sum down, so that the parts add up. */
function divide(amount, weights) {
  const upTo = (count) => Math.floor(amount * sum(weights.slice(0, count)) / sum(weights))
  return weights.map((_, i) => upTo(i + 1) - upTo(i))
}

const countryOf = (station) => borders.countries.find(({ stations }) => stations.includes(station))?.code ?? homeCountry

/** [[country, kilometres]]. Without a crossing, the border is half way. */
function countriesOf({ service, from, to }) {
  const stops = services[service].slice(stopIndex(service, from), stopIndex(service, to) + 1).map(({ station }) => station)
  const parts = stops.slice(1).flatMap((stop, i) => {
    const ends = [stops[i], stop]
    const crossing = borders.crossings.find(({ between }) => ends.every((end) => between.includes(end)))
    return crossing ? Object.entries(crossing.km).sort() : ends.map((end) => [countryOf(end), distance(...ends) / 2])
  })
  return [...new Set(parts.map(([country]) => country))].map((country) => [country, sum(parts, ([own, km]) => (own === country ? km : 0))])
}

/** A rule for the product wins, then one for border rides, then the shortest distance, then the latest. */
export function rateFor({ rules, day }, { product, country = homeCountry, km = Infinity, crossesBorder } = {}) {
  const applies = (rule) => (rule.country ?? homeCountry) === country && rule.from <= dateOf(day) && km <= (rule.up_to_km ?? Infinity)
    && (crossesBorder || !rule.cross_border) && (rule.products?.includes(product) ?? true)
  const rank = (rule) => [Number(Boolean(rule.products)), Number(Boolean(rule.cross_border)), -(rule.up_to_km ?? 1e9), Date.parse(rule.from)]
  const byRank = (a, b) => rank(a).map((value, i) => value - rank(b)[i]).find(Boolean) ?? 0
  return `${country}:${rules.filter(applies).sort(byRank).at(-1)?.permille ?? 0}`
}

/**
 * The items of each ticket of one order, as [{extra, lines}], with the fare first. Each rate is rounded once for the order.
 * `sale` is the `day` and the `rules` of that moment.
 */
export function taxOfTickets(sale, tickets) {
  const totals = {}
  function nextLine(rate, gross) {
    const before = lineOf(rate, totals[rate] ?? 0)
    totals[rate] = grossOf(before) + gross
    const after = lineOf(rate, totals[rate])
    return { rate, net: after.net - before.net, tax: after.tax - before.tax }
  }
  return tickets.map((ticket) => {
    const countries = countriesOf(ticket)
    const farePrice = ticket.price - sum(Object.values(ticket.extraPrices))
    return [[undefined, farePrice], ...Object.entries(ticket.extraPrices)].map(([extra, price]) => {
      const parts = divide(price, countries.map(([, km]) => km))
      const supply = { product: extra ?? ticket.fare, crossesBorder: countries.length > 1 }
      return { extra, lines: countries.map(([country, km], i) => nextLine(rateFor(sale, { ...supply, country, km }), parts[i])) }
    })
  })
}

/** A pass is taxed like the ride between its outermost stations. */
export function taxOfPass(sale, price) {
  const { stations } = pass.product
  const countries = countriesOf({ service: '11', from: stations[0], to: stations.at(-1) })
  const parts = divide(price, countries.map(([, km]) => km))
  return countries.map(([country, km], i) => lineOf(rateFor(sale, { product: pass.code, country, km, crossesBorder: countries.length > 1 }), parts[i]))
}

/** The lines of an amount that goes back: out of the fare, then out of each extra, and the rest at `otherRate`. */
export function shareOfItems(items, amount, otherRate) {
  let rest = amount
  const shares = items.flatMap(({ lines }) => {
    const taken = Math.min(rest, sum(lines, grossOf))
    rest -= taken
    return taken === 0 ? [] : divide(taken, lines.map(grossOf)).map((gross, i) => (gross === grossOf(lines[i]) ? lines[i] : lineOf(lines[i].rate, gross)))
  })
  return [...shares, lineOf(otherRate, rest)]
}

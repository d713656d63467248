import { expect, it } from 'vitest'
import type { FareOffer } from '@/api/types'
import { sampleFares, yuan } from '@/test-samples'
import { directionFares, type DirectionLeg } from './directionFares'

const [saver, standard, flex] = sampleFares as [FareOffer, FareOffer, FareOffer]
const leg = (offers: FareOffer[], chosen = offers[0], preselected = offers[0]): DirectionLeg => ({ offers, chosen, preselected })
const prices = (...legs: DirectionLeg[]) => directionFares(legs).options.map(({ code, price }) => [code, price.amount])

it('offers each fare once, at the price of all legs and with the fewest places', () => {
  const { options, chosen } = directionFares([leg(sampleFares), leg([{ ...saver, available: 1 }, standard, flex])])
  expect(options.map(({ code }) => code)).toEqual(['saver', 'standard', 'flex'])
  expect(options[0]).toMatchObject({ price: yuan(120), available: 1, byLeg: ['saver', 'saver'] })
  expect(chosen).toBe('saver')
})

it('keeps the mix that the results priced, with the strictest terms', () => {
  const legs = [leg(sampleFares, flex), leg([standard, flex], flex)]
  expect(prices(...legs)).toEqual([['standard', 20_000], ['flex', 2 * flex.price.amount], ['saver standard', 16_000]])
  expect(directionFares(legs).options.at(-1)?.terms).toEqual(saver.terms)
})

it('shows a choice by leg as the chosen option', () => {
  expect(directionFares([leg(sampleFares, flex), leg(sampleFares, saver)]).chosen).toBe('flex saver')
})

it('promises nothing for a direction in which a leg has no choice', () => {
  expect(prices(leg(sampleFares), leg([]))).toEqual([])
  expect(prices(leg([]), leg(sampleFares))).toEqual([])
})

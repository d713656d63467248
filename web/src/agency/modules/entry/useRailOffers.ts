// The fares, extras and passenger types that the operator sells to agencies, by the codes that tasks use.
import { computed, shallowRef } from 'vue'
import { defineStore } from 'pinia'
import { get } from '@/api/client'
import type { Product } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { nameOf as localName } from '@/i18n/serverTexts'
import { useSettingsStore } from '@/stores/settings'
import { choices, labelOf } from './labels'

export interface Choice {
  value: string
  text: string
}

const choiceOf = (offer: { code: string; name: string; name_en: string }): Choice => ({ value: offer.code.toUpperCase(), text: localName(offer) })

export const useRailOffers = defineStore('agencyRailOffers', () => {
  const settings = useSettingsStore()
  const products = shallowRef<Product[]>([])
  const { run: load, problem } = useAsyncAction(async () => {
    products.value = (await get('/products', { query: { channel: 'agency' } })).products
  })
  const fares = computed(() => products.value.filter(({ kind }) => kind === 'fare').map(choiceOf))
  // The fee for a seat is not one to choose.
  const extras = computed(() => products.value.filter(({ category }) => category && category !== 'seat_choice').map(choiceOf))
  const types = computed((): Choice[] => {
    const own = settings.settings?.passenger_types?.map(choiceOf)
    return own ? [...own, { value: 'INF', text: labelOf('railTypes', 'INF') }] : choices('railTypes')
  })
  // A code of another host, or one that is no longer sold, stands for itself.
  function nameOf(list: 'fares' | 'extras' | 'types', code: string): string {
    return { fares, extras, types }[list].value.find(({ value }) => value === code.toUpperCase())?.text ?? code
  }
  return { fares, extras, types, problem, load, nameOf }
})

export const withCurrent = (list: Choice[], code: string): Choice[] => (!code || list.some(({ value }) => value === code) ? list : [...list, { value: code, text: code }])

import { computed, shallowRef } from 'vue'
import { defineStore } from 'pinia'
import { get } from '@/api/client'
import type { Product, Schemas } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'

// The operator's products on sale in the shop.
export const useProductStore = defineStore('products', () => {
  const catalog = shallowRef<Schemas['Products']>()
  const { run: load, problem } = useAsyncAction(async () => {
    catalog.value = await get('/products')
  })
  const products = computed(() => catalog.value?.products ?? [])
  const find = (code: string): Product | undefined => products.value.find((product) => product.code === code)
  // Before a train is known. The fee for a seat is not one to choose.
  const extras = computed(() =>
    products.value.flatMap(({ category, amount, per_ticket_max = 1, ...extra }) => (category && category !== 'seat_choice' ? { ...extra, per_ticket_max, category, price: amount } : [])),
  )
  // True of a product that is not known yet.
  const isForAll = (code: string, types: readonly string[]): boolean => types.every((type) => isForType(find(code) ?? { passenger_types: [] }, type))

  return { catalog, products, extras, problem, load, find, isForAll }
})

export const isForType = ({ passenger_types }: Pick<Product, 'passenger_types'>, type: string): boolean => !passenger_types.length || passenger_types.includes(type)

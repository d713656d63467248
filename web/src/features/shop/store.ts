// The operator's name, images and list of pages. The last response is stored, so the header is complete at once and offline.
import { computed, ref, shallowRef } from 'vue'
import { defineStore } from 'pinia'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { i18n } from '@/i18n'
import { translated } from '@/i18n/translations'
import { shopApi, type Shop } from './api'
import { isLegal, legalSlugs } from './pages'

const storageKey = 'chepiao.shop'

function readStored(): Shop | undefined {
  try {
    const stored = JSON.parse(localStorage.getItem(storageKey) ?? '') as Shop
    return stored.appearance.images && Array.isArray(stored.pages) ? stored : undefined
  } catch {
    return undefined
  }
}

function writeStored(shop: Shop): void {
  try {
    localStorage.setItem(storageKey, JSON.stringify(shop))
  } catch {
    // Storage may be blocked; the header then waits for the response.
  }
}

export const useShopStore = defineStore('shop', () => {
  const shop = shallowRef(readStored())
  // Set by a page whose title the operator wrote.
  const pageTitle = ref<string>()
  const { run: load, problem } = useAsyncAction(async () => {
    shop.value = await shopApi.get()
    writeStored(shop.value)
  })

  const name = computed(() => translated(shop.value?.name) || i18n.global.t('app.name'))
  const helpPages = computed(() => shop.value?.pages.filter(({ slug }) => !isLegal(slug)) ?? [])
  const legalPages = computed(() => legalSlugs.filter((slug) => shop.value?.pages.some((page) => page.slug === slug)))

  return { shop, load, problem, name, pageTitle, helpPages, legalPages }
})

import { watch, watchEffect } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRoute } from 'vue-router'
import { useTheme } from '@/app/theme'
import { useShopStore } from './store'

// Loads the operator's branding, and keeps the document's title, icons and theme colour in line with it.
export function useShopHead(): void {
  const { t } = useI18n()
  const route = useRoute()
  const store = useShopStore()
  void store.load()

  watchEffect(() => {
    const key = route.meta['title']
    const page = store.pageTitle ?? (key && t(String(key)))
    document.title = page ? `${page} · ${store.name}` : store.name
  })

  for (const [rel, kind] of [['icon', 'icon_192'], ['apple-touch-icon', 'icon_maskable']] as const) {
    const link = document.querySelector<HTMLLinkElement>(`link[rel=${rel}]`)
    if (!link) continue
    const defaultUrl = link.href
    watch(() => store.shop?.appearance.images[kind]?.url, (url) => (link.href = url ?? defaultUrl), { immediate: true })
  }

  function matchHeaderColor(): void {
    const color = getComputedStyle(document.documentElement).getPropertyValue('--color-header')
    document.querySelector('meta[name=theme-color]')?.setAttribute('content', color)
  }
  matchHeaderColor()
  watch(useTheme().isDark, matchHeaderColor, { flush: 'post' })
}

<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import type { Column } from '@/console/ui/column'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import DataTable from '@/console/ui/DataTable.vue'
import LinkButton from '@/console/ui/LinkButton.vue'
import { shopApi, type ShopPageSummary } from '@/features/shop/api'
import { isLegal, languageOf, legalSlugs, pathOf } from '@/features/shop/pages'

// The legal pages have a row before they are written.
interface Row {
  slug: string
  page?: ShopPageSummary
}

const { t } = useI18n()
const format = useFormat()
const shop = useResource(shopApi.get)

const rows = computed((): Row[] => {
  const pages = shop.data?.pages ?? []
  return [
    ...legalSlugs.map((slug) => ({ slug, page: pages.find((page) => page.slug === slug) })),
    ...pages.filter(({ slug }) => !isLegal(slug)).map((page) => ({ slug: page.slug, page })),
  ]
})
const columns = computed((): Column<Row>[] => [
  { id: 'title', header: t('c.shop.pages.page'), text: ({ slug, page }) => (page ? page.title[languageOf(page.title)] : t(`help.${slug}`)) },
  { id: 'path', header: t('c.shop.pages.slug'), text: ({ slug }) => pathOf(slug), secondary: true },
  {
    id: 'languages',
    header: t('c.shop.pages.languages'),
    text: ({ page }) => (page ? (['zh', 'en'] as const).filter((each) => page.title[each]).map((each) => t(`c.shop.pages.language.${each}`)).join(' · ') : t('c.shop.pages.unpublished')),
  },
  { id: 'updated', header: t('c.shop.pages.updated'), text: ({ page }) => page && format.dateTime(page.updated_at), secondary: true },
])
</script>

<template>
  <ConsolePage :description="t('c.shop.pages.description')">
    <template #actions>
      <LinkButton to="/shop/pages/_new" primary>{{ t('c.shop.pages.add') }}</LinkButton>
    </template>
    <AsyncContent :of="shop">
      <DataTable :label="t('c.shop.pages.title')" :columns="columns" :rows="rows" :row-key="(row) => row.slug" :row-link="(row) => `/shop/pages/${row.slug}`" />
    </AsyncContent>
  </ConsolePage>
</template>

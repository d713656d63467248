<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import { shopApi, type ShopPage } from '@/features/shop/api'
import { isLegal, pathOf } from '@/features/shop/pages'
import { hasCode } from '../catalog/refusals'
import PageForm from './PageForm.vue'

// Without a slug, it is a new help page.
const props = defineProps<{ slug?: string }>()

const { t } = useI18n()
const stored = useResource(
  async (signal): Promise<{ slug?: string; page?: ShopPage }> => {
    const { slug } = props
    try {
      return { slug, page: slug ? await shopApi.page(slug, signal) : undefined }
    } catch (error) {
      if (hasCode(error, 'not_found')) return { slug }
      throw error
    }
  },
  { watch: () => props.slug },
)
const heading = computed(() => (props.slug && isLegal(props.slug) ? t(`help.${props.slug}`) : undefined))
</script>

<template>
  <ConsolePage :heading="heading" :description="t('c.shop.pages.fallback')" :back="{ to: '/shop/pages', text: t('c.shop.pages.title') }">
    <template v-if="slug && stored.data?.page" #actions>
      <a :href="pathOf(slug)" target="_blank" class="link inline-flex min-h-11 items-center">{{ t('c.shop.openShop') }}</a>
    </template>
    <AsyncContent v-slot="{ data }" :of="stored"><PageForm :key="data.slug" :slug="data.slug" :stored="data.page" :reload="stored.reload" /></AsyncContent>
  </ConsolePage>
</template>

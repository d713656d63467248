<script setup lang="ts">
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import { shopApi } from '@/features/shop/api'
import AppearanceForm from './AppearanceForm.vue'

const shop = useResource(shopApi.get)
</script>

<template>
  <ConsolePage :description="$t('c.shop.appearance.description')">
    <template #actions>
      <a href="/" target="_blank" class="link inline-flex min-h-11 items-center">{{ $t('c.shop.openShop') }}</a>
    </template>
    <AsyncContent v-slot="{ data }" :of="shop"><AppearanceForm :stored="data" :reload="shop.reload" /></AsyncContent>
  </ConsolePage>
</template>

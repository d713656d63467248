<script setup lang="ts">
// The sales and refunds that only this server has, and those that only its off-site copy has.
import { computed } from 'vue'
import type { Schemas } from '@/api/types'
import { useFormat } from '@/console/composables/useFormat'
import UiNotice from '@/ui/UiNotice.vue'
import OrderLink from '../departures/OrderLink.vue'

const { sales } = defineProps<{ sales: Schemas['UnsharedSale'][]; truncated?: boolean }>()

const format = useFormat()
const sides = computed(() => [
  { name: 'here', sales: sales.filter((each) => each.on_this_server) },
  { name: 'elsewhere', sales: sales.filter((each) => !each.on_this_server) },
].filter((side) => side.sales.length > 0))
</script>

<template>
  <UiNotice v-for="side in sides" :key="side.name" tone="warn">
    <p class="font-semibold">{{ $t(`c.goLive.offsite.unshared.${side.name}`) }}</p>
    <ul class="max-h-48 overflow-y-auto" tabindex="0">
      <li v-for="(each, i) in side.sales" :key="i" class="py-0.5">
        <OrderLink v-if="each.on_this_server" :order="each" />
        <span v-else class="font-mono">{{ each.reference }}</span>
        · {{ $t(`c.goLive.offsite.unshared.${each.kind}`) }} · {{ format.exactDateTime(each.at) }}
      </li>
    </ul>
  </UiNotice>
  <UiNotice v-if="truncated" tone="warn">{{ $t('c.goLive.offsite.unshared.truncated') }}</UiNotice>
</template>

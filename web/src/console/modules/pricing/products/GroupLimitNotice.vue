<script setup lang="ts">
// Warns of a group discount that no order can reach under the selling settings in force.
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import { useSettingsStore } from '@/stores/settings'
import UiNotice from '@/ui/UiNotice.vue'

const { groups = [] } = defineProps<{ groups?: { passengers_min: number }[] }>()

const store = useSettingsStore()
const limit = computed(() => store.settings?.passengers_max ?? Infinity)
const unreached = computed(() => groups.find((group) => group.passengers_min > limit.value))
</script>

<template>
  <UiNotice v-if="unreached" tone="warn">
    {{ $t('c.pricing.discounts.overLimit', { limit, count: unreached.passengers_min }) }}
    <RouterLink class="underline" to="/settings">{{ $t('c.pricing.discounts.raiseLimit') }}</RouterLink>
  </UiNotice>
</template>

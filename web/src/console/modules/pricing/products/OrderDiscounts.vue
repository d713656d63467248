<script setup lang="ts">
// The discounts for returns and groups.
import { shallowRef } from 'vue'
import PageSection from '@/console/ui/PageSection.vue'
import StatTile from '@/console/ui/StatTile.vue'
import UiButton from '@/ui/UiButton.vue'
import type { Entity } from '../../catalog/types'
import { useWorkingDraft } from '../../catalog/workingDraft'
import GroupLimitNotice from './GroupLimitNotice.vue'
import OrderDiscountsDialog from './OrderDiscountsDialog.vue'

defineProps<{ discounts: Entity<'order-discounts'> }>()

const draft = useWorkingDraft()
const open = shallowRef<Entity<'order-discounts'>>()
</script>

<template>
  <PageSection :heading="$t('c.pricing.discounts.title')" :description="$t('c.pricing.discounts.description')">
    <template #actions>
      <UiButton v-if="draft.editable" @click="open = discounts">{{ $t('c.pricing.discounts.edit') }}</UiButton>
    </template>
    <div v-if="discounts.return_percent || discounts.group" class="grid grid-cols-2 gap-3 sm:grid-cols-4">
      <StatTile v-if="discounts.return_percent" :label="$t('c.pricing.discounts.return')" :value="`−${discounts.return_percent}%`" />
      <StatTile v-for="{ passengers_min, percent } in discounts.group" :key="passengers_min" :label="$t('c.pricing.discounts.group', { count: passengers_min })" :value="`−${percent}%`" />
    </div>
    <p v-else class="text-muted">{{ $t('c.pricing.products.none') }}</p>
    <GroupLimitNotice :groups="discounts.group" class="mt-3" />
    <OrderDiscountsDialog v-if="open" :discounts="open" @close="open = undefined" />
  </PageSection>
</template>

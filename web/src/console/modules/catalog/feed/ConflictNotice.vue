<script setup lang="ts">
// Says that an import has met changes of the operator's, which still wait for a decision.
import { computed } from 'vue'
import UiNotice from '@/ui/UiNotice.vue'
import { useCatalogLoad, useWorkingDraft } from '../workingDraft'
import { isCurrent } from './isCurrent'

const draft = useWorkingDraft()
const conflicts = useCatalogLoad((signal) => draft.list('own-changes', { where: 'conflict:true', limit: 200 }, signal))
const count = computed(() => (conflicts.data?.next_cursor ? conflicts.data.total : (conflicts.data?.items.filter(isCurrent).length ?? 0)))
</script>

<template>
  <UiNotice v-if="count" tone="warn">
    {{ $t('c.catalog.own.notice', count) }}
    <RouterLink to="/catalog/own-changes" class="font-medium underline">{{ $t('c.catalog.own.review') }}</RouterLink>
  </UiNotice>
</template>

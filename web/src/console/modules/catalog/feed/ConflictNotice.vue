<script setup lang="ts">
// Says that an import has met changes of the operator's, which still wait for a decision.
import UiNotice from '@/ui/UiNotice.vue'
import { useCatalogLoad, useWorkingDraft } from '../workingDraft'

const draft = useWorkingDraft()
const conflicts = useCatalogLoad((signal) => draft.list('own-changes', { where: 'conflict:true', limit: 1 }, signal))
</script>

<template>
  <UiNotice v-if="conflicts.data?.total" tone="warn">
    {{ $t('c.catalog.own.notice', conflicts.data.total) }}
    <RouterLink to="/catalog/own-changes" class="font-medium underline">{{ $t('c.catalog.own.review') }}</RouterLink>
  </UiNotice>
</template>

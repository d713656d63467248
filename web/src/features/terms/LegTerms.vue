<script setup lang="ts">
import UiChevron from '@/ui/UiChevron.vue'
import UiProblem from '@/ui/UiProblem.vue'
import TermsTables from './TermsTables.vue'
import { useTermsText } from './termsText'
import { useTicketTerms, type TermsLeg } from './useTicketTerms'

const { leg } = defineProps<{ leg: TermsLeg; title?: string }>()

const { data, problem, load } = useTicketTerms(() => leg)
const topics = useTermsText(() => data.value)
</script>

<template>
  <div>
    <p v-if="title" class="mb-1 text-sm text-muted">{{ title }}</p>
    <UiProblem v-if="problem" :problem="problem" :retry="load" />
    <p v-else-if="!data" role="status" data-state="loading" class="min-h-13 text-muted">{{ $t('common.loading') }}</p>
    <details v-else class="group">
      <summary class="flex list-none flex-wrap items-end justify-between gap-x-4 gap-y-1 [&::-webkit-details-marker]:hidden">
        <span class="space-y-1">
          <span v-for="topic in topics" :key="topic.heading" class="flex gap-2">
            <span aria-hidden="true" class="w-4 shrink-0 text-center" :class="topic.free ? 'text-rail' : 'text-muted'">{{ topic.free ? '✓' : topic.rows.length ? '•' : '×' }}</span>
            {{ topic.headline }}
          </span>
        </span>
        <span class="ms-6 flex items-center gap-1 text-rail">{{ $t('terms.details') }}<UiChevron class="group-open:rotate-180" /></span>
      </summary>
      <TermsTables :topics="topics" />
    </details>
  </div>
</template>

<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAsyncAction } from '@/composables/useAsyncAction'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import FeedUpload from '../catalog/FeedUpload.vue'
import { useWorkingDraft } from '../catalog/workingDraft'
import LineForm from './LineForm.vue'
import { clearTimetable, draftCurrency, mergeOperatorWithFeed } from './setupDraft'
import StepCard from './StepCard.vue'

const emit = defineEmits<{ back: []; done: [] }>()

const draft = useWorkingDraft()
const isImporting = computed(() => draft.current?.state === 'importing')
const hasFeed = computed(() => Boolean(draft.current?.feed))
const way = ref(hasFeed.value || isImporting.value ? 'upload' : 'byHand')
const defaults = useResource(async (signal) => {
  const [currency, { preset }] = await Promise.all([draftCurrency(signal), draft.get('network', undefined, signal)])
  return { ...currency, usualMode: preset === 'coach' ? ('bus' as const) : ('rail' as const) }
})

const acceptFeed = useAsyncAction(async () => {
  await mergeOperatorWithFeed()
  emit('done')
})
const dropFeed = useAsyncAction(async () => {
  await clearTimetable()
  await defaults.reload()
})
</script>

<template>
  <StepCard :heading="$t('c.setup.timetable.heading')">
    <fieldset :disabled="hasFeed || isImporting" class="grid gap-3 sm:grid-cols-2">
      <legend class="sr-only">{{ $t('c.setup.timetable.heading') }}</legend>
      <label v-for="each in ['byHand', 'upload']" :key="each" class="flex min-h-11 items-center gap-3 rounded-[10px] border border-line-strong px-4 has-checked:border-rail has-checked:bg-rail-soft">
        <input v-model="way" type="radio" name="way" :value="each" class="size-4" />
        {{ $t(`c.setup.timetable.${each}`) }}
      </label>
    </fieldset>
    <AsyncContent v-if="way === 'byHand'" v-slot="{ data }" :of="defaults">
      <LineForm v-bind="data" @back="emit('back')" @done="emit('done')" />
    </AsyncContent>
    <template v-else>
      <FeedUpload />
      <UiProblem :problem="acceptFeed.problem.value ?? dropFeed.problem.value" />
      <div class="flex flex-wrap gap-3">
        <UiButton variant="primary" :disabled="!hasFeed || isImporting" :pending="acceptFeed.pending.value" @click="acceptFeed.run">{{ $t('c.setup.continue') }}</UiButton>
        <UiButton v-if="hasFeed" :disabled="isImporting" :pending="dropFeed.pending.value" @click="dropFeed.run">{{ $t('c.setup.review.redo') }}</UiButton>
        <UiButton v-else :disabled="isImporting" @click="emit('back')">{{ $t('c.setup.back') }}</UiButton>
      </div>
    </template>
  </StepCard>
</template>

<script setup lang="ts">
// The cause of a departure's delay or cancellation, and the dispatcher's dialog that records it.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useResource } from '../../composables/useResource'
import FormDialog from '../../ui/FormDialog.vue'
import { causes, compensationApi, type Cause } from './api'

const { id } = defineProps<{ id: string }>()

const { t } = useI18n()
const access = useAccessStore()
const recorded = useResource(async (signal) => (access.may('getDepartureCause') ? compensationApi.cause(id, signal) : undefined))
const chosen = ref<Cause | 'none'>()
const causeText = (cause: Cause | 'none'): string => t(cause === 'none' ? 'c.compensation.noCause' : `compensation.cause.${cause}`)
const options = computed(() => (['none', ...causes] as const).map((value) => ({ value, text: causeText(value) })))

const { run: save, pending, problem } = useAsyncAction(async () => {
  recorded.data = await compensationApi.setCause(id, chosen.value === 'none' ? undefined : chosen.value)
  chosen.value = undefined
})
</script>

<template>
  <UiProblem :problem="recorded.problem" :retry="recorded.reload" />
  <div v-if="recorded.data && (recorded.data.cause || access.may('setDepartureCause'))" class="card flex flex-wrap items-center justify-between gap-x-3 px-4 py-2">
    <p>{{ t('c.compensation.causeIs', { cause: causeText(recorded.data.cause ?? 'none') }) }}</p>
    <UiButton v-if="access.may('setDepartureCause')" variant="quiet" class="print:hidden" @click="chosen = recorded.data.cause ?? 'none'">{{ t('c.compensation.recordCause') }}</UiButton>
    <FormDialog v-if="chosen" :heading="t('c.compensation.recordCause')" :action="t('c.ui.save')" :pending="pending" :problem="problem" @submit="save" @close="chosen = undefined">
      <UiSelect v-model="chosen" :label="t('c.compensation.cause')" :hint="t('c.compensation.causeHint')" :options="options" />
    </FormDialog>
  </div>
</template>

<script setup lang="ts">
// Changes the stops or coaches of a service on one day, or takes that day out.
import { ref, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { toast } from '../../../composables/toast'
import { useForm } from '../../../composables/useForm'
import { useResource } from '../../../composables/useResource'
import CheckField from '../../../ui/CheckField.vue'
import FormField from '../../../ui/FormField.vue'
import EditDialog from '../EditDialog.vue'
import StopGrid from '../StopGrid.vue'
import { blankRows, rowsOf } from '../stops/rows'
import { useWorkingDraft } from '../workingDraft'
import { titleOf, type Service } from './serviceActions'

const props = defineProps<{ service: Service; formations: string[]; initialDate: string }>()
const emit = defineEmits<{ close: [] }>()

const { t } = useI18n()
const draft = useWorkingDraft()
const grid = useTemplateRef<InstanceType<typeof StopGrid>>('grid')
const date = ref(props.initialDate)
const rows = ref(blankRows(0))
// Null if the service does not run on that day.
const departure = useResource(async (signal) => (date.value ? ((await draft.find('departures', `${props.service.key},${date.value}`, signal)) ?? null) : undefined), { watch: date })

const form = useForm(
  { runs: true, formation: '' },
  {
    async submit({ runs, formation }) {
      const ready = runs ? await grid.value?.check() : undefined
      if (!departure.data || (runs && !ready)) return
      const { key, etag } = departure.data
      await draft.apply([...(ready?.newStations ?? []), { collection: 'departures', key, etag, value: ready ? { formation, stops: ready.stops } : { runs } }])
      toast(t('c.catalog.saved'))
      emit('close')
    },
  },
)

watch(
  () => departure.data,
  (now) => {
    const { stops, station_names } = now?.runs ? now : props.service
    form.reset({ runs: now?.runs ?? true, formation: now?.formation ?? props.service.formation })
    rows.value = rowsOf(stops ?? [], station_names)
  },
)
</script>

<template>
  <EditDialog
    v-slot="{ disabled }"
    :heading="$t('c.catalog.singleDay.heading', { name: titleOf(service) })"
    :pending="form.pending"
    :problem="form.problem"
    :is-loading="!departure.data || departure.pending"
    @submit="form.submit"
    @reload="departure.reload"
    @close="emit('close')"
  >
    <div class="grid items-end gap-3 sm:grid-cols-3">
      <FormField v-model="date" type="date" :label="$t('c.catalog.fields.date')" :error="departure.data === null ? $t('c.catalog.singleDay.notRunning') : undefined" :disabled="initialDate !== ''" />
      <template v-if="departure.data">
        <UiSelect v-model="form.values.formation" :label="$t('c.catalog.fields.formation')" :options="formations.map((value) => ({ value, text: value }))" :disabled="disabled || !form.values.runs" />
        <CheckField v-model="form.values.runs" :label="$t('c.catalog.fields.runs')" :disabled="disabled" />
      </template>
    </div>
    <UiProblem :problem="departure.problem" :retry="departure.reload" />
    <StopGrid v-if="departure.data && form.values.runs" ref="grid" v-model="rows" :problem="form.problem" :disabled="disabled" />
  </EditDialog>
</template>

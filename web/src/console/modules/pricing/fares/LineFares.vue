<script setup lang="ts">
// The fare matrix of a chosen service and class.
import { computed, ref, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useUrlState } from '@/console/composables/useUrlState'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import FilterBar from '@/console/ui/FilterBar.vue'
import LoadingRows from '@/console/ui/LoadingRows.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useCatalogLoad, useWorkingDraft } from '../../catalog/workingDraft'
import { pricingApi } from '../api'
import { usePricing } from '../context'
import { useLeaveWarning } from '../useLeaveWarning'
import FareGrid from './FareGrid.vue'
import NoServices from './NoServices.vue'
import ServicePicker from './ServicePicker.vue'

const { t } = useI18n()
const draft = useWorkingDraft()
const pricing = usePricing()
const url = useUrlState({ service: '', class: '', kind: '' })
const isEmpty = ref(false)
const grid = useTemplateRef<InstanceType<typeof FareGrid>>('grid')

const line = useCatalogLoad(
  async (signal) => {
    const { service, kind } = url
    if (!service) return undefined
    return { kind, matrix: await draft.read((id) => pricingApi.matrix(id, service, { class: url.class, kind }, signal)) }
  },
  () => url,
)
const matrix = computed(() => line.data?.matrix)
const kinds = computed(() => [
  { value: '', text: t('c.pricing.matrix.anyKind') },
  { value: matrix.value?.service_kind ?? '', text: t('c.pricing.matrix.ownKind', { kind: matrix.value?.service_kind }) },
])

const mayLeave = useLeaveWarning(() => grid.value?.isUnsaved() === true)
// Counts the refused choices, so that a select shows its old value again.
const refusals = ref(0)
async function choose(next: Partial<typeof url>) {
  if (await mayLeave()) Object.assign(url, next)
  else ++refusals.value
}

// Opens on the fares that are charged, which are those of the service's kind if it has any.
watch(matrix, (now, before) => {
  const isAnother = now?.service !== before?.service || now?.class !== before?.class
  if (isAnother && now?.prices.some(({ kind }) => kind)) url.kind = now.service_kind ?? ''
})

defineExpose({ mayLeave })
</script>

<template>
  <FilterBar :key="refusals">
    <ServicePicker :model-value="url.service" @update:model-value="choose({ service: $event, class: '', kind: '' })" @empty="isEmpty = $event" />
    <template v-if="matrix">
      <UiSelect :model-value="url.class || matrix.class" :label="$t('c.pricing.class')" :options="matrix.classes.map((value) => ({ value, text: pricing.className(value) }))" @update:model-value="choose({ class: $event })" />
      <UiSelect v-if="matrix.service_kind" :model-value="url.kind" :label="$t('c.pricing.appliesTo')" :options="kinds" @update:model-value="choose({ kind: $event })" />
    </template>
  </FilterBar>
  <NoServices v-if="isEmpty" />
  <LoadingRows v-else-if="!url.service" />
  <AsyncContent v-else v-slot="{ data }" :of="line">
    <FareGrid v-if="data" ref="grid" :key="[data.matrix.service, data.matrix.class, data.kind].join()" :matrix="data.matrix" :kind="data.kind" :reload="line.reload" />
  </AsyncContent>
</template>

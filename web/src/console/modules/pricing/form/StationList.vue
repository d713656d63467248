<script setup lang="ts">
// A list of stations, by code. None is undefined.
import { ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { X } from '@lucide/vue'
import StationPicker from '../../catalog/StationPicker.vue'
import { useStationNames } from '../useStationNames'
import { useField } from './nestedForm'

const { path, required, exactly, names } = defineProps<{ label: string; path?: string; required?: boolean; exactly?: number; names?: Record<string, string> }>()
const codes = defineModel<string[] | undefined>({ required: true })

const { t } = useI18n()
const fetchedName = useStationNames()
const nameOf = (code: string) => names?.[code] ?? fetchedName(code)
const picked = ref('')
const pickerKey = ref(0)
const root = ref<HTMLElement>()

function ownError() {
  const count = codes.value?.length ?? 0
  if (count === 0) return required && t('c.ui.required')
  return exactly !== undefined && count !== exactly && t('c.pricing.form.stationCount', { count: exactly })
}
const message = useField({ path: () => path, error: ownError }, () => codes.value)

function remove(code: string) {
  const rest = codes.value?.filter((each) => each !== code)
  codes.value = rest?.length ? rest : undefined
}

watch(picked, (code) => {
  if (!code) return
  codes.value = [...new Set([...(codes.value ?? []), code])]
  picked.value = ''
  ++pickerKey.value
})
watch(pickerKey, () => root.value?.querySelector('input')?.focus(), { flush: 'post' })
</script>

<template>
  <div ref="root" class="min-w-0">
    <StationPicker :key="pickerKey" v-model="picked" :label="label" :error="message" />
    <ul v-if="codes?.length" class="mt-2 flex max-h-40 flex-wrap gap-1.5 overflow-y-auto">
      <li v-for="code in codes" :key="code" class="flex items-center rounded-full bg-rail-soft ps-3 text-rail-deep">
        {{ nameOf(code) }}
        <button type="button" class="grid size-8 place-items-center rounded-full hover:bg-line" :aria-label="$t('c.pricing.form.removeNamed', { name: nameOf(code) })" @click="remove(code)">
          <X class="size-4" aria-hidden="true" />
        </button>
      </li>
    </ul>
  </div>
</template>

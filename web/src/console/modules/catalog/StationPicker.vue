<script setup lang="ts">
// A field whose model is a station's code, or empty while its text names none.
import { ref, watch } from 'vue'
import UiField from '@/ui/UiField.vue'
import { keyOf } from './api'
import SuggestInput from './SuggestInput.vue'
import { stationNamed, suggestStations } from './suggestions'
import { useWorkingDraft } from './workingDraft'

defineProps<{ label: string; error?: string; hint?: string; disabled?: boolean }>()
const code = defineModel<string>({ required: true })

const draft = useWorkingDraft()
const text = ref('')
const isUnknown = ref(false)
// The code that `text` stands for.
let shown = ''

function show(station: { code: string; name: string }) {
  text.value = station.name
  isUnknown.value = false
  code.value = shown = station.code
}

function type(typed: string) {
  show({ code: '', name: typed })
}

async function settle() {
  const typed = text.value
  if (shown || !typed.trim()) return
  const station = await stationNamed(typed).catch(() => undefined)
  if (typed !== text.value || shown) return
  if (station) show(station)
  else isUnknown.value = true
}

watch(
  code,
  async (now) => {
    if (now === shown) return
    show({ code: now, name: now })
    const station = now ? await draft.find('stations', keyOf(now)).catch(() => undefined) : undefined
    if (station && now === shown) text.value = station.name
  },
  { immediate: true },
)
</script>

<template>
  <UiField v-slot="{ id, describedBy, invalid }" :label="label" :hint="hint" :error="isUnknown ? $t('c.catalog.pickStation') : error">
    <SuggestInput
      :id="id"
      :model-value="text"
      :search="suggestStations"
      :disabled="disabled"
      :aria-describedby="describedBy"
      :aria-invalid="invalid"
      @update:model-value="type"
      @pick="show({ code: $event.value, name: $event.text })"
      @change="settle"
    />
  </UiField>
</template>

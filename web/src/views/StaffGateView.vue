<script setup lang="ts">
import { onMounted, ref, useTemplateRef, watch } from 'vue'
import { api } from '@/api/endpoints'
import { useLoad } from '@/composables/useLoad'
import GateAnswer from '@/features/staff/GateAnswer.vue'
import ScanList from '@/features/staff/ScanList.vue'
import { useGate } from '@/features/staff/useGate'
import { clockTime, dayText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import UiField from '@/ui/UiField.vue'
import UiProblem from '@/ui/UiProblem.vue'

const { departure } = defineProps<{ departure?: string }>()

const { scans, scan } = useGate(() => departure || undefined)
const { data: run, problem, load } = useLoad(async () => (departure ? api.departure(departure) : undefined))
watch(() => departure, load, { immediate: true })
const typed = ref('')
const field = useTemplateRef<HTMLInputElement>('field')

// A scanner types like a keyboard: the field is ready for the next ticket at once.
function enter() {
  const barcode = typed.value.trim()
  typed.value = ''
  field.value?.focus()
  if (barcode) void scan(barcode)
}
onMounted(() => field.value?.focus())
</script>

<template>
  <div class="max-w-3xl space-y-5">
    <h1 class="text-3xl font-semibold tracking-tight">{{ $t('staff.gate.heading') }}</h1>
    <UiProblem v-if="problem" :problem="problem" :retry="load" />
    <div v-else-if="run" class="card flex flex-wrap items-center gap-x-5 px-4 py-2">
      <p class="text-lg">
        <strong>{{ run.service }}</strong>
        {{ dayText(run.date) }} {{ clockTime(run.stops[0]?.departs_at ?? '') }}
        · {{ placeName(run.stops[0]) }} → {{ placeName(run.stops.at(-1)) }}
      </p>
      <RouterLink :to="{ name: 'staff-gate' }" class="flex min-h-11 items-center text-rail underline underline-offset-4">
        {{ $t('staff.gate.all') }}
      </RouterLink>
    </div>
    <p v-else-if="!departure" class="text-muted">{{ $t('staff.gate.anyRun') }}</p>
    <form @submit.prevent="enter">
      <UiField v-slot="{ id, describedBy }" :label="$t('staff.gate.barcode')" :hint="$t('staff.gate.hint')">
        <input
          :id="id"
          ref="field"
          v-model="typed"
          :aria-describedby="describedBy"
          autocomplete="off"
          autocapitalize="off"
          spellcheck="false"
          class="control"
        />
      </UiField>
    </form>
    <template v-if="scans[0]">
      <GateAnswer :scan="scans[0]" />
      <h2 class="text-xl font-semibold">{{ $t('staff.gate.last') }}</h2>
      <ScanList :scans="scans" />
    </template>
  </div>
</template>

<script setup lang="ts">
// A form field for a date. `show` reports the days in its calendar, so that the parent can supply their `fares`.
import { computed, ref, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { dayText, weekdayText } from '@/i18n/format'
import UiField from '@/ui/UiField.vue'
import DateGrid from './DateGrid.vue'
import DatePopover from './DatePopover.vue'
import type { DayRange, Fares } from './fares'

const { today } = defineProps<{ label: string; first: string; last: string; today: string; fares?: Fares; note?: string }>()
const emit = defineEmits<{ show: [DayRange | undefined] }>()
const date = defineModel<string>({ required: true })

const { t } = useI18n()
const dayName = computed(() => date.value && (date.value === today ? t('date.today') : weekdayText(date.value)))
const open = ref(false)
const button = useTemplateRef<HTMLElement>('button')
const focus = (): void => button.value?.focus()

function hide(): void {
  open.value = false
  emit('show', undefined)
}

function close(day = date.value): void {
  date.value = day
  hide()
  focus()
}

defineExpose({ focus })
</script>

<template>
  <div class="relative">
    <UiField v-slot="{ id }" :label="label">
      <button
        :id="id"
        ref="button"
        type="button"
        aria-haspopup="dialog"
        :aria-expanded="open"
        :aria-label="date ? `${label} ${dayText(date)} ${dayName}` : label"
        class="control flex min-h-13 items-center justify-between gap-2 text-lg font-semibold whitespace-nowrap"
        @click="open ? hide() : (open = first !== '')"
      >
        <span>{{ date && `${dayText(date)} ` }}</span>
        <span class="text-base font-normal text-muted">{{ dayName }}</span>
      </button>
    </UiField>
    <DatePopover v-if="open" @cancel="close()" @leave="hide">
      <DateGrid :date="date" :first="first" :last="last" :today="today" :fares="fares" :note="note" @choose="close" @show="emit('show', $event)" />
    </DatePopover>
  </div>
</template>

<script setup lang="ts">
// The result of a task, whatever JSON its terminal reported.
import { computed } from 'vue'
import CopyButton from '../../shared/CopyButton.vue'
import type { TaskType } from '../../shared/tasks'
import { yuan } from '../../shared/yuan'
import JsonDisclosure from './JsonDisclosure.vue'
import JsonValue from './JsonValue.vue'
import { highlightsOf, isEmpty, isObject } from './resultShape'

const { result } = defineProps<{ type: TaskType; result: unknown }>()

const parts = computed(() => highlightsOf(result))
const fare = computed(() => {
  const { fare: text = '' } = parts.value
  const isYuan = /^\d+(\.\d+)?$/.test(text) && isObject(result) && (result['currency'] ?? 'CNY') === 'CNY'
  return isYuan ? yuan(text) : text
})
</script>

<template>
  <div class="min-w-0 space-y-3">
    <p v-if="isEmpty(result)" class="text-muted">{{ $t('a.tasks.result.empty') }}</p>
    <template v-else>
      <dl v-if="parts.pnr || fare || parts.tickets.length" class="flex flex-wrap gap-x-8 gap-y-2 rounded-lg bg-rail-soft px-4 py-3">
        <div v-if="parts.pnr">
          <dt class="text-sm">{{ $t('a.tasks.fields.pnr') }}</dt>
          <dd class="flex items-center font-mono text-xl font-semibold">{{ parts.pnr }}<CopyButton :text="parts.pnr" name="PNR" /></dd>
        </div>
        <div v-if="parts.tickets.length" class="min-w-0">
          <dt class="text-sm">{{ $t('a.tasks.fields.ticketno') }}</dt>
          <dd class="flex items-start font-mono text-lg font-semibold">
            <span class="py-1 wrap-anywhere whitespace-pre-line" v-text="parts.tickets.join('\n')" />
            <CopyButton :text="parts.tickets.join('\n')" :name="$t('a.tasks.fields.ticketno')" />
          </dd>
        </div>
        <div v-if="fare">
          <dt class="text-sm">{{ $t('a.tasks.fields.fare') }}</dt>
          <dd class="py-1 text-xl font-semibold">{{ fare }}</dd>
        </div>
      </dl>
      <JsonValue v-if="!isEmpty(parts.rest)" :value="parts.rest" :label="$t(`a.ui.types.${type}`)" />
      <JsonDisclosure :value="result" />
    </template>
  </div>
</template>

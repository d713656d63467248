<script setup lang="ts">
// Any JSON value for people: objects as labelled values, flights, trains and other lists of objects as
// tables, and text of several lines as a screen.
import { computed, ref } from 'vue'
import UiButton from '@/ui/UiButton.vue'
import CodeBlock from '@/console/ui/CodeBlock.vue'
import JsonTable from './JsonTable.vue'
import { isEmpty, isObject, isScalar, tableColumns, type JsonObject } from './resultShape'
import { tripsAnywhereIn, tripsOf } from './trips'
import TripTable from './TripTable.vue'
import { useFieldText } from './useFieldText'

const { value, label, depth = 0, query = undefined } = defineProps<{ value: unknown; label: string; depth?: number; query?: JsonObject }>()

const depthMax = 4
const step = 50
const { label: labelOf, value: textOf } = useFieldText()
const limit = ref(step)

// Hosts end their lines with a carriage return, and some programs report a screen as a list of lines.
function screenOf(each: unknown, key: string): string | undefined {
  const isLines = Array.isArray(each) && each.every((line) => typeof line === 'string') && each.some((line) => /\s{2}/.test(line))
  const text = isLines ? each.join('\n') : each
  return typeof text === 'string' && (isLines || /[\r\n]/.test(text) || key === labelOf('screen')) ? text.replace(/\r\n?/g, '\n') : undefined
}
const isInline = (each: unknown, key: string): boolean => screenOf(each, key) === undefined && (isScalar(each) || (Array.isArray(each) && each.every(isScalar)))

const screen = computed(() => screenOf(value, label))
const members = computed(() => (isScalar(value) ? [] : Object.entries(value as object)).filter(([, each]) => !isEmpty(each)))
const shown = computed(() => members.value.slice(0, limit.value).map(([key, each]) => ({ key, each, name: Array.isArray(value) ? `${Number(key) + 1}` : labelOf(key) })))
// A booking's parameters have a train beside the passengers, which are too much for a cell.
const trips = computed(() => (Array.isArray(value) || query ? tripsOf(value) : undefined))
const columns = computed(() => (Array.isArray(value) && tripsAnywhereIn(value).length === 0 ? tableColumns(value) : undefined))
const inline = computed(() => shown.value.filter(({ each, name }) => isInline(each, name)))
const nested = computed(() => shown.value.filter(({ each, name }) => !isInline(each, name)))
const tripTables = computed(() => nested.value.filter(({ each }) => tripsOf(each)).length)
</script>

<template>
  <CodeBlock v-if="screen !== undefined" :text="screen" :label="label" />
  <p v-else-if="isInline(value, label)" class="wrap-anywhere">{{ textOf('', value) }}</p>
  <TripTable v-else-if="trips" :trips="trips" :label="label" :query="query" />
  <p v-else-if="depth >= depthMax" class="wrap-anywhere whitespace-pre-line">{{ textOf('', value) }}</p>
  <div v-else class="min-w-0 space-y-3">
    <JsonTable v-if="columns" :label="label" :columns="columns" :rows="shown.map(({ each }) => each as JsonObject)" />
    <template v-else>
      <dl v-if="inline.length" class="grid grid-cols-[fit-content(45%)_minmax(0,1fr)] gap-x-6 gap-y-1.5">
        <template v-for="{ key, name, each } in inline" :key="key">
          <dt class="wrap-anywhere text-muted">{{ name }}</dt>
          <dd class="wrap-anywhere">{{ textOf(key, each, isObject(value) ? value['currency'] : undefined) }}</dd>
        </template>
      </dl>
      <div v-for="{ key, name, each } in nested" :key="key" :class="{ 'border-s-2 border-line ps-3': depth > 0 }">
        <p v-if="tripTables > 1 || !tripsOf(each)" class="mb-1 wrap-anywhere text-muted">{{ name }}</p>
        <JsonValue :value="each" :label="name" :depth="depth + 1" :query="query" />
      </div>
    </template>
    <UiButton v-if="members.length > limit" variant="quiet" @click="limit += 4 * step">{{ $t('a.tasks.result.more', { count: members.length - limit }) }}</UiButton>
  </div>
</template>

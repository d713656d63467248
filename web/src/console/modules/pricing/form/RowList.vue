<script setup lang="ts" generic="Row extends object">
// A list of sub-forms that can be added to, removed from and, if `ordered`, reordered. None is undefined.
import { nextTick, toRaw, useTemplateRef } from 'vue'
import { ArrowDown, ArrowUp, Plus, Trash2 } from '@lucide/vue'
import UiButton from '@/ui/UiButton.vue'
import IconButton from './IconButton.vue'

const { create, max = 100 } = defineProps<{ label: string; addText: string; create: () => NoInfer<Row>; hint?: string; ordered?: boolean; boxed?: boolean; max?: number }>()
const rows = defineModel<Row[] | undefined>({ required: true })
defineSlots<{ default(props: { row: Row; index: number }): unknown }>()

const list = useTemplateRef<HTMLElement>('list')
const addButton = useTemplateRef<InstanceType<typeof UiButton>>('addButton')

// Inputs hold what is being typed, so they must move with their row.
const ids = new WeakMap<object, number>()
let lastId = 0
function idOf(row: Row): number {
  if (!ids.has(toRaw(row))) ids.set(toRaw(row), ++lastId)
  return ids.get(toRaw(row)) ?? 0
}

async function add() {
  rows.value = [...(rows.value ?? []), create()]
  await nextTick()
  list.value?.lastElementChild?.querySelector<HTMLElement>('input, select')?.focus()
}

function remove(index: number) {
  const rest = rows.value?.filter((_, at) => at !== index)
  rows.value = rest?.length ? rest : undefined
  ;(addButton.value?.$el as HTMLElement | undefined)?.focus()
}

async function move(index: number, by: number, event: Event) {
  const next = [...(rows.value ?? [])]
  if (index + by < 0 || index + by >= next.length) return
  next.splice(index + by, 0, ...next.splice(index, 1))
  const button = event.currentTarget as HTMLElement
  rows.value = next
  await nextTick()
  button.focus()
}
</script>

<template>
  <fieldset class="min-w-0 space-y-2">
    <legend class="font-medium">{{ label }}</legend>
    <p v-if="hint" class="text-sm text-muted">{{ hint }}</p>
    <ol v-if="rows?.length" ref="list" class="space-y-2">
      <li v-for="(row, index) in rows" :key="idOf(row)" class="flex items-start gap-2" :class="{ 'rounded-lg border border-line p-3': boxed }">
        <div class="min-w-0 flex-1"><slot :row="row" :index="index" /></div>
        <div class="flex shrink-0 pt-7" :class="{ 'max-sm:flex-col max-sm:pt-0': ordered }">
          <template v-if="ordered">
            <IconButton :icon="ArrowUp" :label="$t('c.pricing.form.moveUp', { n: index + 1 })" :inactive="index === 0" @click="move(index, -1, $event)" />
            <IconButton :icon="ArrowDown" :label="$t('c.pricing.form.moveDown', { n: index + 1 })" :inactive="index === rows.length - 1" @click="move(index, 1, $event)" />
          </template>
          <IconButton :icon="Trash2" :label="$t('c.pricing.form.removeRow', { n: index + 1 })" @click="remove(index)" />
        </div>
      </li>
    </ol>
    <UiButton ref="addButton" variant="quiet" :disabled="(rows?.length ?? 0) >= max" @click="add"><Plus class="size-4" aria-hidden="true" />{{ addText }}</UiButton>
  </fieldset>
</template>

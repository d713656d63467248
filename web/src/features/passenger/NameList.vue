<script setup lang="ts">
// Adds a group's passengers from a pasted list. Forms that are still empty are filled first.
import { computed, nextTick, ref, useTemplateRef } from 'vue'
import type { NewPassenger } from '@/api/types'
import { productText as pt } from '@/features/product/productText'
import { blankPassenger } from '@/stores/draft'
import UiButton from '@/ui/UiButton.vue'
import UiField from '@/ui/UiField.vue'
import { isBlank } from './passengerRules'
import { namesIn } from './provisionalNames'

const { max } = defineProps<{ max: number }>()
const passengers = defineModel<NewPassenger[]>({ required: true })

const root = useTemplateRef<HTMLElement>('root')
// Undefined while it is closed.
const typed = ref<string>()
const names = computed(() => namesIn(typed.value ?? ''))
const room = computed(() => max - passengers.value.filter((who) => !isBlank(who)).length)

async function show(text: string | undefined): Promise<void> {
  typed.value = text
  await nextTick()
  root.value?.querySelector<HTMLElement>('textarea, button')?.focus()
}

function add(): void {
  const left = [...names.value]
  const filled = passengers.value.map((who) => (isBlank(who) ? { ...who, name: left.shift() ?? '' } : who))
  passengers.value = [...filled, ...left.map((name) => ({ ...blankPassenger(), name }))]
  void show(undefined)
}
</script>

<template>
  <div ref="root" :class="{ 'my-2 w-full': typed !== undefined }">
    <UiButton v-if="typed === undefined" variant="quiet" class="-me-2 px-2! text-sm" @click="show('')">{{ pt('group.paste') }}</UiButton>
    <template v-else>
      <UiField v-slot="{ id, describedBy, invalid }" :label="pt('group.names')" :hint="pt('group.hint', { count: room })" :error="names.length > room ? pt('group.tooMany', { count: room }) : undefined">
        <textarea :id="id" v-model="typed" rows="6" maxlength="8000" :aria-describedby="describedBy" :aria-invalid="invalid" class="control h-auto py-2" />
      </UiField>
      <div class="mt-2 flex flex-wrap gap-3">
        <UiButton :disabled="!names.length || names.length > room" @click="add">{{ pt('group.add') }}</UiButton>
        <UiButton variant="quiet" @click="show(undefined)">{{ $t('common.cancel') }}</UiButton>
      </div>
    </template>
  </div>
</template>

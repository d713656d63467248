<script setup lang="ts">
// From and To with a button to swap them. Enter moves from one to the next, and then emits `accept`.
import { useTemplateRef } from 'vue'
import type { Station } from '@/api/types'
import StationBox from '@/features/station/StationBox.vue'

defineProps<{ submitted: boolean }>()
defineEmits<{ accept: [] }>()
const from = defineModel<Station | undefined>('from', { required: true })
const to = defineModel<Station | undefined>('to', { required: true })

const toBox = useTemplateRef('toBox')

function swap(): void {
  ;[from.value, to.value] = [to.value, from.value]
}
</script>

<template>
  <div class="grid items-start gap-x-2 gap-y-1 md:grid-cols-[1fr_auto_1fr]">
    <StationBox v-model="from" :label="$t('search.from')" :error="submitted && !from ? $t('search.missing') : undefined" @accept="toBox?.focus()" />
    <div class="relative h-0 md:h-auto md:pt-7">
      <button
        type="button"
        :aria-label="$t('search.swap')"
        class="absolute end-3 -top-2.5 z-5 grid size-11 place-items-center rounded-full border border-line-strong bg-card text-rail hover:border-rail hover:bg-rail-soft md:static"
        @click="swap"
      >
        <svg viewBox="0 0 24 24" class="size-5 rotate-90 md:rotate-0" fill="none" stroke="currentColor" stroke-width="2" aria-hidden="true">
          <path d="M4 8h15m-4-4 4 4-4 4M20 16H5m4-4-4 4 4 4" stroke-linecap="round" stroke-linejoin="round" />
        </svg>
      </button>
    </div>
    <StationBox
      ref="toBox"
      v-model="to"
      :label="$t('search.to')"
      :error="submitted && !to ? $t('search.missing') : to && from?.code === to.code ? $t('search.same') : undefined"
      @accept="$emit('accept')"
    />
  </div>
</template>

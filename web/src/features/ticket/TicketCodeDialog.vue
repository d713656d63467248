<script setup lang="ts">
import { computed } from 'vue'
import type { Ticket } from '@/api/types'
import { clockTime, dayOf, dayText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import UiDialog from '@/ui/UiDialog.vue'
import { asItRuns } from './asItRuns'
import CodePicture from './CodePicture.vue'
import { usePlaceText } from './placeText'

// The barcode for a gate or a conductor. On a phone it fills the screen.
const { ticket } = defineProps<{ svg: string; ticket: Ticket }>()
defineEmits<{ close: [] }>()

const placeText = usePlaceText()
const now = computed(() => asItRuns(ticket))
</script>

<template>
  <UiDialog
    :heading="$t('ticket.atGate', { mode: ticket.mode })"
    class="max-sm:m-0 max-sm:h-dvh max-sm:max-h-none max-sm:w-full max-sm:max-w-none max-sm:rounded-none max-sm:bg-white"
    @close="$emit('close')"
  >
    <CodePicture :svg="svg" :label="$t('ticket.code', { name: ticket.passenger.name })" class="mx-auto aspect-square max-h-[60dvh] rounded-xl p-4" />
    <div class="mt-5 text-center text-lg">
      <p class="text-2xl font-semibold">{{ now.service }} · {{ placeText(ticket) }}</p>
      <p>{{ ticket.passenger.name }}</p>
      <p class="text-muted">{{ placeName(now.from) }} → {{ placeName(now.to) }}</p>
      <p v-if="now.departs_at" class="text-muted">{{ dayText(dayOf(now.departs_at), 'long') }} {{ clockTime(now.departs_at) }}</p>
    </div>
  </UiDialog>
</template>

<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { Ticket } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { barcodeKey, savedBarcode } from '@/features/offline/savedTrips'
import CodePicture from './CodePicture.vue'
import { fetchBarcode } from './fetchBarcode'
import TicketCodeDialog from './TicketCodeDialog.vue'

// A ticket's barcode. A press enlarges it for the gate. The saved one is shown until the server has answered.
const { ticket } = defineProps<{ ticket: Ticket }>()

const saved = useLoad(() => savedBarcode(ticket))
const { data: fresh, problem, load } = useLoad(() => fetchBarcode(ticket))
const svg = computed(() => fresh.value ?? saved.data.value)
watch(() => barcodeKey(ticket), () => void Promise.all([saved.load(), load()]), { immediate: true })

const large = ref(false)
</script>

<template>
  <button v-if="problem && !svg" type="button" class="size-32 shrink-0 rounded-lg p-2 text-sm text-muted underline ring-1 ring-line" @click="load">
    {{ $t('ticket.codeFailed') }}
  </button>
  <button
    v-else
    type="button"
    :disabled="!svg"
    class="w-32 shrink-0 overflow-hidden rounded-lg bg-white pb-1 text-sm text-rail ring-1 ring-line hover:ring-rail"
    @click="large = true"
  >
    <CodePicture :svg="svg ?? ''" :label="$t('ticket.code', { name: ticket.passenger.name })" class="aspect-square p-2" />
    <span class="mt-1 block">{{ $t('ticket.enlarge') }}</span>
  </button>
  <TicketCodeDialog v-if="large && svg" :svg="svg" :ticket="ticket" @close="large = false" />
</template>

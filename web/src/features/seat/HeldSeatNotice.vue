<script setup lang="ts">
// Warns before payment if a held ticket has an extra with seats, such as a wheelchair place, but is for another seat.
import { watch } from 'vue'
import { api } from '@/api/endpoints'
import type { Ticket } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { useProductStore } from '@/features/product/productStore'
import { nameOf } from '@/i18n/serverTexts'
import UiNotice from '@/ui/UiNotice.vue'

const { ticket, textKey = 'seat.heldAwayFrom' } = defineProps<{ ticket: Ticket; textKey?: string }>()

const products = useProductStore()
const { data: extra, loadQuietly } = useLoad(async () => {
  if (!ticket.seat || !ticket.extras?.length) return undefined
  if (!products.catalog) await products.load()
  const own = ticket.extras.filter(({ code }) => products.find(code)?.has_seats)
  if (own.length === 0) return undefined
  const { coaches } = await api.seats(ticket.departure_id, { from: ticket.from.code, to: ticket.to.code, class: ticket.class })
  const seat = coaches.find(({ number }) => number === ticket.coach)?.seats.find(({ label }) => label === ticket.seat)
  return own.some(({ code }) => code === seat?.kept_for?.code) ? undefined : own[0]
})

watch(() => `${ticket.coach} ${ticket.seat}`, loadQuietly, { immediate: true })
</script>

<template>
  <UiNotice v-if="extra" tone="warn">{{ $t(textKey, { seat: ticket.seat, service: serviceTitle(ticket), extra: nameOf(extra) }) }}</UiNotice>
</template>

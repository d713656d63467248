<script setup lang="ts">
// On the booking of a pass holder: the offer to reserve its rides on more days, while the pass can be used.
import { computed, ref } from 'vue'
import { api } from '@/api/endpoints'
import type { Ticket } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { productText as pt } from '@/features/product/productText'
import UiButton from '@/ui/UiButton.vue'
import { spentText } from './cardText'
import { passHolder } from './passHolder'
import RepeatRidesDialog from './RepeatRidesDialog.vue'
import type { Ride } from './useRepeatedRides'

// At least one, and each paid for by a pass.
const { tickets } = defineProps<{ tickets: Ticket[] }>()

const isOpen = ref(false)
const passId = computed(() => tickets[0]!.pass!.pass_id)
const rides = computed(() =>
  tickets.filter((each): each is Ride => each.pass?.pass_id === passId.value && !!each.departs_at).sort((a, b) => Date.parse(a.departs_at) - Date.parse(b.departs_at)),
)
const { data: pass, loadQuietly } = useLoad(async (signal) => {
  const card = (await api.passes(signal)).find(({ order_id }) => order_id === passId.value)?.card
  const holder = card && passHolder(card, card.holder?.document_number ? await api.travellers() : [])
  return card && holder && !spentText(card) ? { card, holder: { ...holder, pass_id: passId.value } } : undefined
})
void loadQuietly()
</script>

<template>
  <div v-if="pass && rides.length" class="card flex flex-wrap items-center justify-between gap-3 p-4 sm:px-5">
    <p>{{ pt('week.offer') }}</p>
    <UiButton @click="isOpen = true">{{ pt('week.heading') }}</UiButton>
    <RepeatRidesDialog v-if="isOpen" :rides="rides" :card="pass.card" :holder="pass.holder" @close="(isOpen = false), loadQuietly()" />
  </div>
</template>

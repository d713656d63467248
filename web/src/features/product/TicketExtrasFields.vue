<script setup lang="ts">
// The extras of a sold ticket. What travels with the passenger goes on all legs of the journey, and on fewer only with consent.
// `oneOrder`: the caller sends a single request, which cannot reach legs in other orders. Give it the ticket's id as key.
import { computed, ref, watch, watchEffect } from 'vue'
import type { Booking, ExtraOffer, Schemas, Ticket } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { orderIdOf } from '@/features/itinerary/bookingTickets'
import { actionsOf } from '@/features/itinerary/openTickets'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { placeName } from '@/i18n/placeName'
import UiLoading from '@/ui/UiLoading.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { countsOf, extrasForTicket } from './extraChoice'
import ExtrasPicker from './ExtrasPicker.vue'
import { changedExtras, isCarried, journeyTickets, planExtras, type ExtrasLeg } from './journeyExtras'
import { nameOf, productText as pt } from './productText'

const { booking, ticket, extrasOn, oneOrder } = defineProps<{
  booking: Booking
  ticket: Ticket
  extrasOn: (ticket: Ticket, signal: AbortSignal) => Promise<ExtraOffer[]>
  oneOrder?: boolean
}>()
const emit = defineEmits<{ chosen: [changes: Schemas['ExtrasChange'][]] }>()

const all = journeyTickets(booking, ticket)
const open = all.filter((each) => actionsOf(booking, each)?.extras.allowed)
const elsewhere = open.filter((each) => oneOrder && orderIdOf(each) !== orderIdOf(ticket))
const { data: legs, problem, pending, load } = useLoad((signal) =>
  Promise.all(open.filter((each) => !elsewhere.includes(each)).map(async (each): Promise<ExtrasLeg> => ({ ticket: each, offers: extrasForTicket(each, await extrasOn(each, signal)) }))),
)
void load()

const counts = ref(countsOf(ticket.extras))
const isWholeJourney = ref(true)
const acceptsPart = ref(false)
const edited = computed(() => legs.value?.find((leg) => leg.ticket.ticket_id === ticket.ticket_id))
const concernsOthers = computed(() => open.length > 1 && edited.value !== undefined && changedExtras(edited.value, counts.value).some(isCarried))
const plan = computed(() => edited.value && planExtras(edited.value, counts.value, isWholeJourney.value ? legs.value! : [edited.value], all.length))

const legText = (ticket: Ticket): string => `${serviceTitle(ticket)} · ${placeName(ticket.from)} → ${placeName(ticket.to)}`
const gaps = computed(() => [
  ...(plan.value?.lacking.map((each) => pt('extras.noRoom', { name: nameOf(each.extra), leg: legText(each.ticket) })) ?? []),
  ...(concernsOthers.value && isWholeJourney.value ? elsewhere.map((each) => pt('extras.otherOrder', { leg: legText(each) })) : []),
])
watch(() => gaps.value.join(), () => (acceptsPart.value = false))
watchEffect(() => emit('chosen', plan.value && (!gaps.value.length || acceptsPart.value) ? plan.value.changes : []))

defineExpose({ pending })
</script>

<template>
  <UiProblem v-if="problem" :problem="problem" :retry="load" />
  <UiLoading v-else-if="!legs" :label="$t('common.loading')" :rows="1" />
  <p v-else-if="!edited?.offers.length">{{ pt('extras.none') }}</p>
  <div v-else>
    <ExtrasPicker v-model="counts" :offers="edited.offers" :passenger-type="ticket.passenger.type" :label="pt('extras.heading')" />
    <label v-if="concernsOthers" class="flex min-h-11 cursor-pointer items-center gap-3">
      <input v-model="isWholeJourney" type="checkbox" class="size-5 shrink-0 accent-rail" />
      {{ pt('extras.wholeJourney') }}
    </label>
    <UiNotice v-if="gaps.length" tone="warn">
      <p v-for="gap in gaps" :key="gap">{{ gap }}</p>
      <label class="flex min-h-11 cursor-pointer items-center gap-3 font-medium">
        <input v-model="acceptsPart" type="checkbox" class="size-5 shrink-0 accent-rail" />
        {{ pt('extras.acceptPart') }}
      </label>
    </UiNotice>
  </div>
</template>

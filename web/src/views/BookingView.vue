<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import { useRouter } from 'vue-router'
import type { Order, SeatChoice } from '@/api/types'
import { useLiveAvailability } from '@/composables/useLiveAvailability'
import { useSaleStart } from '@/composables/useSaleStart'
import SignInDialog from '@/features/account/SignInDialog.vue'
import AssumedNote from '@/features/journey/AssumedNote.vue'
import ClassTile from '@/features/journey/ClassTile.vue'
import { departsAt } from '@/features/journey/journeyFilter'
import LegHeading from '@/features/journey/LegHeading.vue'
import { isSold } from '@/features/journey/legOffers'
import LegState from '@/features/journey/LegState.vue'
import JourneyTimes from '@/features/journey/JourneyTimes.vue'
import BookingSummary from '@/features/order/BookingSummary.vue'
import { useHold } from '@/features/order/useHold'
import PassengerSection from '@/features/passenger/PassengerSection.vue'
import SaleLink from '@/features/sale/SaleLink.vue'
import SeatSection from '@/features/seat/SeatSection.vue'
import type { HowToWait } from '@/features/waitlist/howToWait'
import WaitlistSection from '@/features/waitlist/WaitlistSection.vue'
import { dayOf, dayText } from '@/i18n/format'
import { useDraftStore } from '@/stores/draft'
import { useSettingsStore } from '@/stores/settings'
import UiEmpty from '@/ui/UiEmpty.vue'

const router = useRouter()
const draft = useDraftStore()
const store = useSettingsStore()

const journey = computed(() => draft.chosen?.journey)
const blankPicks = (): SeatChoice[][] => journey.value?.legs.map(() => []) ?? []
const picks = ref(blankPicks())

const opensAt = useSaleStart(() => journey.value?.legs ?? [])
const { classesOf, legsOf } = useLiveAvailability(journey)
const legs = computed(() => (journey.value ? legsOf(journey.value) : []))
const classes = computed(() => journey.value?.legs.map((_, index) => (journey.value ? classesOf(journey.value, index) : [])) ?? [])
const offers = computed(() => classes.value.map((known, index) => known.find((offer) => offer.class === draft.chosen?.classes[index])))

// Too few seats for everybody: what is left to do is to wait.
const waits = computed(() => {
  const offer = offers.value[0]
  return legs.value.length === 1 && legs.value.every(isSold) && (offer?.available ?? 1) < draft.passengers.length && !!offer?.price
})
const mayStand = computed(() => offers.value[0]?.standing !== undefined)
const waiting = ref<HowToWait>({ cutOff: '6h', standing: false, addedTrains: false })

const { hold, signedIn, askSignIn, tried, errors, seatsMissing, quote, pending, problem } = useHold(
  () => (waits.value ? blankPicks() : picks.value),
  leave,
  () => (waits.value ? waiting.value : undefined),
)
const stock = computed(() => `${offers.value.map((offer) => offer?.available).join(' ')} ${problem.value?.code ?? ''}`)

function changeClass(leg: number, classCode: string) {
  if (!draft.chosen) return
  draft.choose(draft.chosen.journey, draft.chosen.classes.map((known, index) => (index === leg ? classCode : known)))
  picks.value = blankPicks()
}

async function holdOrShowErrors() {
  await hold()
  await nextTick()
  document.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus()
}

async function leave(order: Order) {
  await router.replace({ name: 'order', params: { id: order.order_id } })
  draft.clear()
}
</script>

<template>
  <UiEmpty v-if="!journey" :heading="$t('booking.noDraft')" :text="$t('booking.noDraftText')">
    <RouterLink to="/" class="mt-4 inline-flex min-h-11 items-center text-rail underline underline-offset-4">
      {{ $t('app.search') }}
    </RouterLink>
  </UiEmpty>
  <div v-else>
    <button type="button" class="-ms-1 mb-1 min-h-11 px-1 text-rail underline-offset-4 hover:underline" @click="router.back()">
      ‹ {{ $t('common.back') }}
    </button>
    <h1 class="mb-5 text-3xl font-semibold tracking-tight">{{ $t('booking.heading') }}</h1>
    <SaleLink :legs="journey.legs" class="mb-5" />
    <div class="grid gap-5 lg:grid-cols-[1fr_20rem]">
      <div class="min-w-0 space-y-5">
        <section class="card p-4 sm:p-6">
          <p class="mb-3 text-muted">{{ dayText(dayOf(departsAt(journey)), 'long') }}</p>
          <JourneyTimes :journey="journey" class="max-w-xl" />
          <template v-for="(leg, index) in legs" :key="leg.departure_id">
            <LegHeading v-if="journey.legs.length > 1" :journey="journey" :index="index" />
            <LegState :leg="leg" class="mt-2" />
            <div
              v-if="isSold(leg)"
              role="group"
              :aria-label="journey.legs.length > 1 ? `${$t('booking.class')} ${leg.service}` : $t('booking.class')"
              class="grid grid-cols-2 gap-2 sm:grid-cols-3"
              :class="journey.legs.length > 1 ? 'mt-2' : 'mt-5'"
            >
              <ClassTile
                v-for="known in classes[index]"
                :key="known.class"
                :offer="known"
                :selected="known.class === draft.chosen?.classes[index]"
                :waits="journey.legs.length === 1"
                @choose="changeClass(index, known.class)"
              />
            </div>
          </template>
          <AssumedNote :fares="journey.fares_assumed" :formation="journey.formation_assumed" class="mt-3" />
        </section>
        <PassengerSection v-model="draft.passengers" :max="store.passengersMax" :errors="errors" />
        <WaitlistSection v-if="waits" v-model="waiting" :standing="mayStand" :departs-at="departsAt(journey)" />
        <SeatSection
          v-else-if="draft.chosen"
          :key="draft.chosen.classes.join()"
          v-model="picks"
          :legs="journey.legs"
          :classes="draft.chosen.classes"
          :wanted="draft.passengers.length"
          :stock="stock"
          :error="tried && seatsMissing ? $t('seat.short_of') : undefined"
        />
      </div>
      <BookingSummary
        :legs="journey.legs"
        :offers="offers"
        :passengers="draft.passengers.length"
        :quote="quote"
        :opens-at="opensAt"
        :pending="pending"
        :problem="problem"
        :waits="waits"
        @hold="holdOrShowErrors"
      />
    </div>
    <SignInDialog v-if="askSignIn" @done="signedIn" @close="askSignIn = false" />
  </div>
</template>

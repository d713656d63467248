<script setup lang="ts">
// The planner's routes for the rest of a journey, for all its passengers. The arrows choose one, and Enter emits `next`.
import { computed, ref, shallowRef, useId, useTemplateRef, watch } from 'vue'
import type { Alternative, BookingJourney, Station } from '@/api/types'
import { refusalText } from '@/features/itinerary/refusalText'
import RouteOption from '@/features/itinerary/RouteOption.vue'
import { dayText } from '@/i18n/format'
import UiProblem from '@/ui/UiProblem.vue'
import { useResource } from '../../composables/useResource'
import EmptyState from '../../ui/EmptyState.vue'
import FormField from '../../ui/FormField.vue'
import LoadingRows from '../../ui/LoadingRows.vue'
import { counterApi } from './api'
import StationField from './StationField.vue'
import { useLoadWait } from './typeAhead'
import { useTypedDate } from './useTypedDate'
import { isPlainEnter } from './useShortcuts'

const props = defineProps<{ bookingId: string; journey: BookingJourney }>()
defineEmits<{ next: [] }>()
const chosen = defineModel<Alternative | undefined>({ required: true })

const group = useId()
const root = useTemplateRef('root')
const to = shallowRef<Station>()
const typedDate = ref('')
const date = useTypedDate(typedDate)
const query = computed(() => date.value && { date: typedDate.value.trim() ? date.value : undefined, to: to.value?.code })
const found = useResource(async (signal) => (query.value ? counterApi.alternatives(props.bookingId, props.journey.journey_id, query.value, signal) : undefined), {
  watch: () => JSON.stringify(query.value),
})
const routes = computed(() => (found.pending || found.problem ? undefined : found.data?.alternatives))
watch(routes, (now) => (chosen.value = now?.[0]), { immediate: true })

const toField = useTemplateRef('toField')
const afterRoutes = useLoadWait(() => toField.value?.isSettling === true || found.pending)
const focusRoutes = (): void =>
  afterRoutes(() => {
    root.value?.querySelector<HTMLElement>('input:checked')?.focus()
    return chosen.value !== undefined
  })

defineExpose({ focusDate: () => root.value?.querySelector('input')?.focus() })
</script>

<template>
  <div ref="root" class="space-y-3">
    <div class="grid grid-cols-2 gap-3">
      <FormField
        v-model="typedDate"
        :label="$t('c.counter.date')"
        :placeholder="$t('c.counter.routes.datePlaceholder')"
        :hint="query && query.date && dayText(query.date, 'long')"
        :error="date ? undefined : $t('c.counter.dateInvalid')"
        autocomplete="off"
        @keydown.enter.prevent="isPlainEnter($event) && focusRoutes()"
      />
      <StationField ref="toField" v-model="to" :label="$t('c.counter.routes.to')" @next="focusRoutes" />
    </div>
    <UiProblem v-if="found.problem" :problem="found.problem" :retry="found.reload" />
    <LoadingRows v-else-if="found.pending" />
    <div v-else-if="routes?.length" role="radiogroup" :aria-label="$t('c.counter.routes.list')" class="relative max-h-[25rem] space-y-2 overflow-y-auto p-1" @keydown.enter.prevent="isPlainEnter($event) && $emit('next')">
      <RouteOption v-for="(route, index) in routes" :key="index" :route="route" :journey="journey" class="relative has-checked:border-rail has-checked:ring-1 has-checked:ring-rail has-focus:outline-2 has-focus:outline-offset-2 has-focus:outline-rail">
        <span v-if="route === chosen" class="font-medium text-rail-deep" aria-hidden="true">✓ {{ $t('c.counter.routes.chosen') }}</span>
        <input
          type="radio"
          class="absolute inset-0 size-full cursor-pointer opacity-0"
          :name="group"
          :aria-label="route.legs.map(({ service }) => service).join(', ')"
          :checked="route === chosen"
          @change="chosen = route"
        />
      </RouteOption>
    </div>
    <EmptyState v-else-if="routes" :heading="$t('c.counter.routes.none')" :text="found.data?.refusal ? refusalText(found.data.refusal, journey) : $t('c.counter.routes.noneText')" />
  </div>
</template>

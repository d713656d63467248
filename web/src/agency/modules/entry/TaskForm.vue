<script setup lang="ts">
// The fields of a task: its operation, its parameters and who does it. The slot adds options.
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import FormField from '@/console/ui/FormField.vue'
import UiChip from '@/ui/UiChip.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { inLedgerCurrency } from '../../shared/ledgerMoney'
import type { Kind } from './api'
import { hasPassengers, hasPnr, hasTrip, mayRefund, segmentFrom, takesSeats, type Draft } from './draft'
import type { DraftErrors } from './draftErrors'
import PassengerFields from './PassengerFields.vue'
import SegmentFields from './SegmentFields.vue'
import TerminalChoice from './TerminalChoice.vue'
import TrainTypeField from './TrainTypeField.vue'
import { useRailOffers, withCurrent } from './useRailOffers'
import type { Workplace } from './useWorkplace'

const { workplace, errors } = defineProps<{ workplace: Workplace; errors: DraftErrors }>()
const draft = defineModel<Draft>({ required: true })
const { t } = useI18n()

const kinds = computed(() => [...new Set([...workplace.offices.map(({ kind }) => kind), draft.value.kind])])
const isBooking = computed(() => draft.value.type === 'book_pnr')
const isChange = computed(() => draft.value.type === 'change_ticket')
const operations = computed(() => workplace.operations.filter((type) => type !== 'change_ticket' || draft.value.kind === 'rail'))
const sellsRail = computed(() => draft.value.kind === 'rail' && takesSeats(draft.value.type))
const offers = useRailOffers()
watch(sellsRail, (sells) => sells && offers.load(), { immediate: true })
const fares = computed(() => [{ value: '', text: t(`a.entry.form.${isChange.value ? 'sameFare' : 'standardFare'}`) }, ...withCurrent(offers.fares, draft.value.product)])
const priorities = computed(() => ['1', '2', '3', '4', '5'].map((value) => ({ value, text: t(`a.entry.priorities.${value}`) })))

const showsMore = ref(false)
watch(
  () => [draft.value, errors['extra']],
  () => (showsMore.value ||= draft.value.extra !== '' || draft.value.priority !== '3'),
  { immediate: true },
)

// Station codes and airport codes look alike and mean different places.
function switchKind(kind: Kind): void {
  if (kind !== draft.value.kind) Object.assign(draft.value, { kind, office: '', group: '', segments: [segmentFrom({ date: draft.value.segments[0]?.date })] })
  if (!operations.value.includes(draft.value.type)) draft.value.type = operations.value[0] ?? 'query_av'
}
</script>

<template>
  <div data-task-form class="@container space-y-4">
    <div v-if="kinds.length > 1" role="group" :aria-label="t('a.entry.form.kind')" class="flex gap-2">
      <UiChip v-for="kind in kinds" :key="kind" :pressed="draft.kind === kind" class="pointer-fine:min-h-9" @click="switchKind(kind)">{{ t(`a.ui.kinds.${kind}`) }}</UiChip>
    </div>
    <div role="group" :aria-label="t('a.ui.operation')" class="grid grid-cols-2 gap-2" :class="operations.length === 9 ? '@lg:grid-cols-3 @2xl:grid-cols-5' : '@xl:grid-cols-4'">
      <UiChip v-for="type in operations" :key="type" :pressed="draft.type === type" class="justify-center rounded-lg! px-1! pointer-fine:min-h-9" @click="draft.type = type">
        {{ t(`a.ui.types.${type}`) }}
      </UiChip>
    </div>

    <div v-if="hasPnr(draft.type)" class="grid items-start gap-3 @md:grid-cols-3">
      <FormField v-model="draft.pnr" :label="t('a.entry.form.pnr')" :error="errors['pnr']" maxlength="12" autocomplete="off" autocapitalize="characters" spellcheck="false" />
      <FormField v-if="draft.type === 'authorize_pnr'" v-model="draft.grantee" :label="t('a.entry.form.grantee')" :error="errors['grantee']" maxlength="12" autocapitalize="characters" />
      <FormField
        v-if="draft.type === 'issue_ticket'"
        v-model="draft.maxFare"
        class="@md:col-span-2"
        :label="t('a.entry.form.maxFare', inLedgerCurrency())"
        :hint="t(`a.entry.form.maxFareHint.${draft.kind}`)"
        :error="errors['maxFare']"
        inputmode="decimal"
      />
      <FormField v-if="isChange" v-model="draft.segment" class="@md:col-span-2" :label="t('a.entry.form.oldSegment')" :hint="t('a.entry.form.oldSegmentHint')" :error="errors['segment']" inputmode="numeric" maxlength="2" />
    </div>
    <label v-if="mayRefund(draft)" class="flex items-start gap-2">
      <input v-model="draft.refund" type="checkbox" class="mt-0.5 size-5 shrink-0" />
      <span>{{ t('a.entry.form.refund') }}<span class="block text-sm text-muted">{{ t('a.entry.form.refundHint') }}</span></span>
    </label>
    <p v-if="isChange" class="mb-2! font-medium">{{ t('a.entry.form.newRide') }}</p>
    <SegmentFields v-if="hasTrip(draft.type)" v-model="draft.segments" :kind="draft.kind" :is-booking="takesSeats(draft.type)" :errors="errors" />
    <TrainTypeField v-if="!hasPnr(draft.type) && draft.kind === 'rail'" v-model="draft.trainTypes" />
    <div v-if="draft.type === 'query_av'" class="grid @md:grid-cols-3">
      <FormField v-model="draft.seatFareMax" :label="t('a.entry.form.seatFareMax', inLedgerCurrency())" :placeholder="t('a.entry.form.any')" :error="errors['maxFare']" inputmode="decimal" />
    </div>
    <PassengerFields v-if="hasPassengers(draft.type) || isChange" v-model="draft.passengers" :kind="draft.kind" :is-booking="isBooking" :is-change="isChange" :errors="errors" />
    <div v-if="takesSeats(draft.type)" class="grid items-start gap-3 @md:grid-cols-3">
      <FormField v-if="isBooking" v-model="draft.contact" type="tel" :label="t('a.entry.form.contact')" :error="errors['contact']" maxlength="60" autocomplete="off" />
      <UiSelect v-if="sellsRail && fares.length > 1" v-model="draft.product" :label="t('a.entry.form.product')" :options="fares" />
      <FormField v-if="sellsRail && isBooking" v-model="draft.promoCode" :label="t('a.entry.form.promoCode')" :error="errors['promoCode']" maxlength="32" autocomplete="off" autocapitalize="characters" />
      <FormField v-if="isChange" v-model="draft.surchargeMax" class="@md:col-span-2" :label="t('a.entry.form.surchargeMax')" :hint="t('a.entry.form.surchargeHint')" :error="errors['maxFare']" inputmode="decimal" />
    </div>
    <UiProblem v-if="sellsRail" :problem="offers.problem" :retry="offers.load" />

    <TerminalChoice v-model="draft" :offices="workplace.offices" :errors="errors" class="border-t border-line pt-4" />
    <slot />
    <details :open="showsMore" @toggle="showsMore = ($event.target as HTMLDetailsElement).open">
      <summary class="w-fit cursor-pointer py-1 text-muted">{{ t('a.entry.form.more') }}</summary>
      <div class="mt-2 grid items-start gap-3 @md:grid-cols-3">
        <UiSelect v-model="draft.priority" :label="t('a.entry.form.priority')" :options="priorities" />
        <FormField
          v-if="draft.kind === 'air'"
          v-model="draft.extra"
          multiline
          class="@md:col-span-2 [&_textarea]:font-mono"
          :label="t('a.entry.form.extra')"
          :hint="t('a.entry.form.extraHint')"
          :error="errors['extra']"
          spellcheck="false"
        />
      </div>
    </details>
  </div>
</template>

<script setup lang="ts">
import { computed, nextTick, ref, toRefs, useTemplateRef, watch } from 'vue'
import { storeToRefs } from 'pinia'
import { api } from '@/api/endpoints'
import type { NewWatchJob, WatchJob } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useClassName } from '@/composables/useClassName'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import OfflinePaymentNotice from '@/features/order/OfflinePaymentNotice.vue'
import PassengerSection from '@/features/passenger/PassengerSection.vue'
import { passengerErrors, passengerField } from '@/features/passenger/passengerRules'
import PartyExtras from '@/features/product/PartyExtras.vue'
import { useProductStore } from '@/features/product/productStore'
import { productText as pt } from '@/features/product/productText'
import PromoCodeField from '@/features/promo/PromoCodeField.vue'
import DateField from '@/features/search/DateField.vue'
import { addDays } from '@/i18n/format'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiField from '@/ui/UiField.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import UiTextField from '@/ui/UiTextField.vue'
import MoreWishes from './MoreWishes.vue'
import { useWatchProducts } from './useWatchProducts'
import { useWatchDraftStore } from './watchDraft'
import WatchPasses from './WatchPasses.vue'
import WaysField from './WaysField.vue'
import { crossesMidnight, daysFrom, numbersIn, wishesToo } from './watchWish'

const emit = defineEmits<{ added: [WatchJob]; cancel: [] }>()

const store = useSettingsStore()
const className = useClassName()
const key = useIdempotencyKey()

const form = useTemplateRef<HTMLElement>('form')
const { ways, firstDay, lastDay, classes, leavesFrom, leavesUntil, services, onlyTell, relay, longer, changes, waitlist, group, more, passengers } =
  toRefs(useWatchDraftStore().form)
const { promoCode, passIds } = storeToRefs(useWatchDraftStore())
const tried = ref(false)
watch(firstDay, (day) => (lastDay.value = day > lastDay.value ? day : lastDay.value))
watch(() => store.clampDate(undefined), (today) => (firstDay.value ||= today), { immediate: true })

const catalog = useProductStore()
const { fare, fares, passes, allowsWaitlist, body } = useWatchProducts(passengers, passIds)
const joinsWaitlist = computed({ get: () => waitlist.value && allowsWaitlist.value, set: (joins) => (waitlist.value = joins) })

// Days that are not on sale yet, too: the job begins when they are.
const kDaysAhead = 60
const lastToWish = computed(() => addDays(store.settings?.last_date ?? firstDay.value, kDaysAhead))

const errors = computed(() => (tried.value ? passengerErrors(passengers.value) : []))
const isWhole = () =>
  ways.value.every((way) => way.from && way.to) && classes.value.length && passengerErrors(passengers.value).every((found) => !Object.keys(found).length)

function wish(): NewWatchJob {
  const named = numbersIn(services.value)
  return {
    dates: daysFrom(firstDay.value, lastDay.value),
    ways: ways.value.map(({ from, to }) => ({ from: from?.code ?? '', to: to?.code ?? '' })),
    classes: classes.value,
    leaves_from: leavesFrom.value,
    leaves_until: leavesUntil.value,
    ...(named.length ? { services: named } : {}),
    only_tell: onlyTell.value,
    relay: relay.value,
    longer: longer.value,
    changes: changes.value,
    waitlist: joinsWaitlist.value,
    ...wishesToo(more.value, store.settings?.currency_exponent ?? 2),
    ...(group.value.trim() ? { group: group.value.trim() } : {}),
    ...(promoCode.value ? { promo_code: promoCode.value } : {}),
    ...body.value,
  }
}

const { run: add, pending, problem } = useAsyncAction(async () => {
  tried.value = true
  if (!isWhole()) return
  const wanted = wish()
  const job = await api.addWatchJob(wanted, key.keyFor(wanted))
  key.done()
  emit('added', job)
})
const passengerProblem = computed(() => (passengerField(problem.value?.field) && !/\.(extras|pass_id)\b/.test(problem.value?.field ?? '') ? problem.value : undefined))
watch(promoCode, () => problem.value?.field === 'promo_code' && (problem.value = undefined))

async function submit(): Promise<void> {
  await add()
  await nextTick()
  form.value?.querySelector<HTMLElement>('[aria-invalid=true], [data-form-error]')?.focus()
}
</script>

<template>
  <form ref="form" class="space-y-5" novalidate @submit.prevent="submit">
    <section class="card space-y-4 p-4 sm:p-6">
      <WaysField v-model="ways" :tried="tried" />
      <div class="grid gap-3 sm:grid-cols-2">
        <template v-if="store.settings">
          <DateField
            v-model="firstDay" :label="$t('watch.firstDay')" :first="store.settings.first_date" :last="lastToWish"
            :today="store.settings.today"
          />
          <DateField
            v-model="lastDay" :label="$t('watch.lastDay')" :first="store.settings.first_date" :last="lastToWish"
            :today="store.settings.today"
          />
        </template>
        <UiField v-slot="{ id }" :label="$t('watch.leavesFrom')">
          <input :id="id" v-model="leavesFrom" type="time" class="control" />
        </UiField>
        <UiField v-slot="{ id }" :label="$t('watch.leavesUntil')">
          <input :id="id" v-model="leavesUntil" type="time" class="control" />
        </UiField>
      </div>
      <p v-if="crossesMidnight(leavesFrom, leavesUntil)" role="status" class="text-sm text-muted">{{ $t('watch.overnightHint') }}</p>
      <fieldset>
        <legend class="mb-1 font-medium">{{ $t('watch.classes') }}</legend>
        <p class="text-sm text-muted">{{ $t('watch.classesHint') }}</p>
        <div class="flex flex-wrap gap-x-5">
          <label v-for="known in store.settings?.place_classes" :key="known.class" class="flex min-h-11 cursor-pointer items-center gap-2">
            <input v-model="classes" type="checkbox" :value="known.class" class="size-5 shrink-0 accent-rail" />
            {{ className(known) }}
          </label>
        </div>
        <p v-if="tried && !classes.length" role="alert" tabindex="-1" data-form-error class="text-sm text-danger">{{ $t('watch.classMissing') }}</p>
      </fieldset>
      <UiSelect v-if="fares.length > 1" v-model="fare" :label="pt('fare.heading')" :options="fares" class="max-w-sm" />
      <UiTextField v-model="services" :label="$t('watch.services')" :hint="$t('watch.servicesHint')" autocomplete="off" :maxlength="400" />
      <div>
        <label class="flex min-h-11 cursor-pointer items-center gap-3">
          <input v-model="relay" type="checkbox" class="size-5 shrink-0 accent-rail" />
          {{ $t('watch.relay') }}
        </label>
        <label class="flex min-h-11 cursor-pointer items-center gap-3">
          <input v-model="longer" type="checkbox" class="size-5 shrink-0 accent-rail" />
          {{ $t('watch.longer') }}
        </label>
        <label class="flex min-h-11 cursor-pointer items-center gap-3">
          <input v-model="changes" type="checkbox" class="size-5 shrink-0 accent-rail" />
          {{ $t('watch.changes') }}
        </label>
        <label class="flex min-h-11 cursor-pointer items-center gap-3">
          <input v-model="joinsWaitlist" type="checkbox" :disabled="onlyTell || !allowsWaitlist" class="size-5 shrink-0 accent-rail" />
          {{ $t('watch.waitlist') }}
        </label>
        <p v-if="!allowsWaitlist" class="ps-8 text-sm text-muted">{{ pt('noWaitlist') }}</p>
        <label class="flex min-h-11 cursor-pointer items-center gap-3">
          <input v-model="onlyTell" type="checkbox" class="size-5 shrink-0 accent-rail" />
          {{ $t('watch.onlyTell') }}
        </label>
      </div>
      <MoreWishes v-model="more">
        <UiTextField v-model="group" :label="$t('watch.group')" :hint="$t('watch.groupHint')" autocomplete="off" :maxlength="40" />
      </MoreWishes>
    </section>
    <PassengerSection v-model="passengers" :max="store.passengersMax" :errors="errors" :problem="passengerProblem" />
    <WatchPasses v-if="passes.length" v-model="passIds" :passes="passes" />
    <UiProblem :problem="catalog.problem" :retry="catalog.load" />
    <PartyExtras v-model="passengers" :offers="[catalog.extras]" :hint="pt('extras.watchHint')" />
    <PromoCodeField v-model="promoCode" :note="$t('promo.deferred')" :problem="problem?.field === 'promo_code' ? problem.code : undefined" />
    <UiProblem v-if="!passengerProblem && problem?.field !== 'promo_code'" :problem="problem" />
    <OfflinePaymentNotice v-if="!onlyTell" />
    <div class="flex gap-3">
      <UiButton type="submit" variant="primary" :pending="pending" class="min-h-12 grow text-lg">{{ $t('watch.begin') }}</UiButton>
      <UiButton @click="emit('cancel')">{{ $t('common.cancel') }}</UiButton>
    </div>
  </form>
</template>

<script setup lang="ts">
import { computed, ref, toRefs, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useClassName } from '@/composables/useClassName'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { clockTime, dayOf, dayText, money } from '@/i18n/format'
import UiButton from '@/ui/UiButton.vue'
import UiSelect from '@/ui/UiSelect.vue'
import AlternativesDialog from './AlternativesDialog.vue'
import type { WaitlistRequest } from './useWaitlistRequest'
import { optionKey, type WaitlistOption } from './waitlistOptions'

const { request } = defineProps<{ request: WaitlistRequest }>()

const { t } = useI18n()
const className = useClassName()
const list = useTemplateRef<HTMLElement>('list')
const adding = ref(false)
const { options, cutOff, standing, addedTrains } = toRefs(request)
const cutOffs = computed(() => request.cutOffs.map(({ code, unit, count }) => ({ value: code, text: t(`waitlist.cutOffs.${unit}`, { count }, count) })))

const train = ({ leg }: WaitlistOption): string => `${dayText(dayOf(leg.departs_at))} ${clockTime(leg.departs_at)} · ${serviceTitle(leg)}`

function remove(option: WaitlistOption): void {
  request.toggle(option)
  list.value?.focus()
}
</script>

<template>
  <section class="card space-y-4 p-4 sm:p-6">
    <div>
      <h2 class="text-xl font-semibold">{{ $t('waitlist.heading') }}</h2>
      <p class="mt-1 text-sm text-muted">{{ $t('waitlist.intro') }} {{ $t('waitlist.rule') }}</p>
    </div>
    <ol ref="list" tabindex="-1" :aria-label="$t('waitlist.options')" class="divide-y divide-line rounded-[10px] border border-line">
      <li v-for="(option, index) in options" :key="optionKey(option)" class="flex min-h-12 items-center gap-3 ps-3 pe-1">
        <span aria-hidden="true" class="grid size-6 shrink-0 place-items-center rounded-full bg-rail-soft text-sm text-rail-deep">{{ index + 1 }}</span>
        <span class="flex grow flex-wrap gap-x-4 py-2 max-sm:flex-col">
          <span class="font-medium">{{ train(option) }}</span>
          <span class="text-muted">{{ className(option.offer) }} {{ option.offer.price && money(option.offer.price) }}</span>
        </span>
        <button
          v-if="index > 0"
          type="button"
          :aria-label="$t('waitlist.remove', { option: `${train(option)} ${className(option.offer)}` })"
          class="grid size-11 shrink-0 place-items-center rounded-full text-2xl leading-none text-muted hover:bg-paper hover:text-danger"
          @click="remove(option)"
        >
          ×
        </button>
      </li>
    </ol>
    <UiButton @click="adding = true"><span aria-hidden="true">+</span>{{ $t('waitlist.add') }}</UiButton>
    <UiSelect v-if="cutOffs.length" v-model="cutOff" :label="$t('waitlist.cutOff')" :options="cutOffs" class="max-w-sm" />
    <label v-if="request.offersStanding" class="flex items-start gap-3">
      <input v-model="standing" type="checkbox" class="mt-0.5 size-5 shrink-0 accent-rail" />
      {{ $t('waitlist.standing') }}
    </label>
    <label class="flex items-start gap-3">
      <input v-model="addedTrains" type="checkbox" class="mt-0.5 size-5 shrink-0 accent-rail" />
      <span>
        {{ $t('waitlist.addedTrains') }}
        <span class="block text-sm text-muted">{{ $t('waitlist.addedTrainsHint') }}</span>
      </span>
    </label>
    <AlternativesDialog v-if="adding && options[0]" :request="request" :first="options[0].leg" @close="adding = false" />
  </section>
</template>

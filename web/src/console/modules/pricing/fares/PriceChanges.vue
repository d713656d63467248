<script setup lang="ts">
// The days on which other prices begin. The page's tables are those from the last of them.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { confirmAction } from '@/console/composables/confirm'
import { dayText } from '@/i18n/format'
import UiNotice from '@/ui/UiNotice.vue'
import type { Entity } from '../../catalog/types'
import { useCatalogLoad, useWorkingDraft } from '../../catalog/workingDraft'
import { usePricing } from '../context'

const { t } = useI18n()
const draft = useWorkingDraft()
const pricing = usePricing()
const periods = useCatalogLoad((signal) => draft.all('fare-periods', {}, signal))
const coming = computed(() => (periods.data ?? []).filter(({ key }) => key > pricing.today))
const edited = computed(() => coming.value.find(({ edit }) => edit))
// The amounts of a later change were made from those before it.
const cancellable = computed(() => edited.value ?? coming.value.filter(({ set_by }) => set_by === 'operator').at(-1))

const cancel = ({ key, etag, edit }: Entity<'fare-periods'>) =>
  confirmAction({
    heading: t('c.pricing.dated.cancelHeading', { day: dayText(key) }),
    text: t(edit ? 'c.pricing.dated.cancelNewText' : 'c.pricing.dated.cancelText'),
    action: t('c.pricing.dated.cancel'),
    danger: true,
    run: () => draft.remove('fare-periods', key, etag),
  })
</script>

<template>
  <UiNotice v-if="coming.length">
    <p>{{ $t(edited ? 'c.pricing.dated.editing' : 'c.pricing.dated.shown', { day: dayText((edited ?? coming.at(-1))?.key ?? '') }) }}</p>
    <p v-if="edited && edited !== coming.at(-1)" class="mt-1">{{ $t('c.pricing.dated.latest', { day: dayText(coming.at(-1)?.key ?? '') }) }}</p>
    <p v-for="period in coming" :key="period.key" class="mt-1">
      {{ $t(`c.pricing.dated.by.${period.set_by}`, { day: dayText(period.key) }) }}
      <button v-if="draft.editable && period === cancellable" type="button" class="ms-2 min-h-6 font-medium underline" @click="cancel(period)">{{ $t('c.pricing.dated.cancel') }}</button>
    </p>
  </UiNotice>
</template>

<script setup lang="ts">
// The fares of one class, with what they do not allow.
import { useI18n } from 'vue-i18n'
import { offerName } from './offerName'
import type { Fare } from './trips'
import { useFieldText } from './useFieldText'

defineProps<{ fares: Fare[] }>()
const { t } = useI18n()
const text = useFieldText()

const terms = ({ free, refundable, changeable }: Fare): string =>
  [free === 0 && t('a.tasks.seats.none'), refundable === false && t('a.tasks.result.noRefund'), changeable === false && t('a.tasks.result.noChange')].filter(Boolean).join(' · ')
</script>

<template>
  <span v-for="fare in fares" :key="fare.product" class="block">
    <span class="tabular-nums">{{ text.value('fare', fare.price) }}</span> {{ offerName(fare) || fare.product }} <span class="text-muted">{{ terms(fare) }}</span>
  </span>
</template>

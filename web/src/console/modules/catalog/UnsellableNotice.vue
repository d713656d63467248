<script setup lang="ts">
// The services and stops that cannot be sold for lack of fares. Shows nothing if there are none.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { locale } from '@/i18n'
import UiNotice from '@/ui/UiNotice.vue'
import type { Unsellable } from './types'

const shownAtFirst = 8

const { unsellable } = defineProps<{ unsellable: Unsellable }>()
const { t } = useI18n()
const showsAll = ref(false)
const shown = computed(() => (showsAll.value ? unsellable.services : unsellable.services.slice(0, shownAtFirst)))
const listOf = (stops: string[]) => stops.join(locale.value === 'zh' ? '、' : ', ')

function gapsOf({ no_fare, no_fare_from, no_fare_to }: Unsellable['services'][number]): string {
  return [
    no_fare && t('c.catalog.unsellable.noFare'),
    no_fare_from.length > 0 && t('c.catalog.unsellable.from', { stops: listOf(no_fare_from) }),
    no_fare_to.length > 0 && t('c.catalog.unsellable.to', { stops: listOf(no_fare_to) }),
  ].filter(Boolean).join(' · ')
}
</script>

<template>
  <UiNotice v-if="unsellable.count" tone="warn" class="wrap-anywhere">
    <p class="font-semibold">{{ t('c.catalog.unsellable.title', { count: unsellable.count }, unsellable.count) }}</p>
    <ul>
      <li v-for="each in shown" :key="each.key"><span class="me-2 font-medium">{{ each.service }}</span>{{ gapsOf(each) }}</li>
    </ul>
    <p class="flex flex-wrap items-center gap-x-4">
      <span v-if="unsellable.count > shown.length">{{ t('c.catalog.risks.more', { count: unsellable.count - shown.length }) }}</span>
      <button v-if="unsellable.services.length > shown.length" type="button" class="min-h-6 underline" @click="showsAll = true">{{ t('c.catalog.showMore') }}</button>
      <RouterLink to="/catalog/fares" class="inline-flex min-h-6 items-center font-semibold underline">{{ t('c.catalog.unsellable.fares') }}</RouterLink>
    </p>
  </UiNotice>
</template>

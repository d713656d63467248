<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import StationBox from '@/features/station/StationBox.vue'
import UiButton from '@/ui/UiButton.vue'
import type { WishedWay } from './watchWish'

// Where from and where to; any of them will do.

const ways = defineModel<WishedWay[]>({ required: true })
const { tried } = defineProps<{ tried: boolean }>()
const { t } = useI18n()
const missing = (way: WishedWay, end: 'from' | 'to') => (tried && !way[end] ? t('search.missing') : undefined)
</script>

<template>
  <div class="space-y-3">
    <div v-for="(way, i) in ways" :key="i" class="grid gap-3 sm:grid-cols-2">
      <StationBox v-model="way.from" :label="$t('search.from')" :error="missing(way, 'from')" />
      <StationBox v-model="way.to" :label="$t('search.to')" :error="missing(way, 'to')" />
    </div>
    <div class="flex flex-wrap gap-3">
      <UiButton v-if="ways.length < 10" @click="ways.push({})"><span aria-hidden="true">+</span> {{ $t('watch.anotherWay') }}</UiButton>
      <UiButton v-if="ways.length > 1" @click="ways.pop()">{{ $t('watch.fewerWays') }}</UiButton>
    </div>
  </div>
</template>

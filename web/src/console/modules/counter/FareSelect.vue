<script setup lang="ts">
// The fare of a change. The empty one leaves each ticket its own.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { FareOffer } from '@/api/types'
import { nameOf, productText as pt } from '@/features/product/productText'
import { money } from '@/i18n/format'
import UiSelect from '@/ui/UiSelect.vue'
import { useResource } from '../../composables/useResource'
import { counterApi } from './api'

const props = defineProps<{ fares: readonly FareOffer[] }>()
const fare = defineModel<string>({ required: true })

const { t } = useI18n()
const catalog = useResource(counterApi.products)
function optionOf({ code, price }: FareOffer) {
  const product = catalog.data?.products.find((each) => each.code === code)
  return { value: code, text: `${product ? nameOf(product) : code} · ${money(price)}` }
}
const options = computed(() => [{ value: '', text: t('c.counter.keepFare') }, ...props.fares.map(optionOf)])
</script>

<template>
  <UiSelect v-model="fare" :label="pt('fare.heading')" :options="options" />
</template>

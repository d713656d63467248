<script setup lang="ts">
// The buttons with which a buyer changes names or adds an infant, where that is possible.
import { computed, defineAsyncComponent, ref } from 'vue'
import type { Booking } from '@/api/types'
import { freeLaps } from '@/features/passenger/freeLaps'
import { useOrderStore } from '@/stores/orders'
import UiButton from '@/ui/UiButton.vue'

const NamesDialog = defineAsyncComponent(() => import('@/features/passenger/NamesDialog.vue'))
const InfantDialog = defineAsyncComponent(() => import('@/features/passenger/InfantDialog.vue'))

const { booking } = defineProps<{ booking: Booking }>()

const orders = useOrderStore()
const dialog = ref<'names' | 'infant'>()
const hasFreeLap = computed(() => freeLaps(booking).length > 0)
</script>

<template>
  <UiButton v-if="booking.name_deadlines" @click="dialog = 'names'">{{ $t('names.change') }}</UiButton>
  <UiButton v-if="hasFreeLap" @click="dialog = 'infant'">{{ $t('infant.add') }}</UiButton>
  <NamesDialog v-if="dialog === 'names'" :booking="booking" @close="dialog = undefined" />
  <InfantDialog v-if="dialog === 'infant'" :booking="booking" :send="orders.addInfant" @close="dialog = undefined" />
</template>

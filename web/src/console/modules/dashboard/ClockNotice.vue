<script setup lang="ts">
// What is wrong with the server's clock, and the button that confirms it. Shows nothing if all is well.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import { confirmAction } from '../../composables/confirm'
import { useFormat } from '../../composables/useFormat'
import { dashboardApi, type Health } from './api'

const { clock } = defineProps<{ clock: Health['clock'] }>()
const emit = defineEmits<{ confirmed: [] }>()

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()
const times = computed(() => ({ system: format.dateTime(clock.system_time), server: format.dateTime(clock.server_time) }))
const text = (key: string) => t(`c.dashboard.clock.${key}`, times.value)

async function confirm() {
  if (await confirmAction({ heading: text('question'), text: text('consequence'), action: text('confirm'), danger: true, run: dashboardApi.confirmClock })) emit('confirmed')
}
</script>

<template>
  <UiNotice v-if="clock.status !== 'ok'" :tone="clock.status === 'unconfirmed' ? 'danger' : 'warn'">
    <p class="font-semibold">{{ text(`${clock.status}.heading`) }}</p>
    <p>{{ text(`${clock.status}.text`) }}</p>
    <UiButton v-if="access.may('confirmClock')" class="mt-2" @click="confirm">{{ text('confirm') }}</UiButton>
  </UiNotice>
</template>

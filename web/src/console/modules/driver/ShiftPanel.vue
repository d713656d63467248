<script setup lang="ts">
// The driver's shift, with the button that opens or closes it.
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import AsyncContent from '../../ui/AsyncContent.vue'
import CloseShiftDialog from '../counter/CloseShiftDialog.vue'
import OpenShiftForm from '../counter/OpenShiftForm.vue'
import { useOwnShift } from '../counter/useOwnShift'
import { useGateText } from '../gate/useGateText'

const text = useGateText()
const access = useAccessStore()
const router = useRouter()
const shift = useOwnShift()
const step = ref<'open' | 'close'>()
</script>

<template>
  <AsyncContent v-if="access.may('openShift')" v-slot="{ data }" :of="shift">
    <OpenShiftForm v-if="step === 'open' && !data" @opened="shift.reload" />
    <div v-else class="card flex items-center justify-between gap-3 px-4 py-2">
      <p>
        {{ data ? $t('c.driver.shiftOpen', { time: text.time(data.opened_at) }) : $t('c.driver.noShift') }}
        <RouterLink v-if="data" :to="`/shifts/${data.shift_id}`" class="link block py-1">{{ $t('c.driver.mySales') }}</RouterLink>
      </p>
      <UiButton @click="step = data ? 'close' : 'open'">{{ $t(data ? 'c.counter.shift.close' : 'c.counter.shift.open') }}</UiButton>
    </div>
    <CloseShiftDialog v-if="step === 'close' && data" :shift="data" @close="step = undefined" @closed="router.push(`/shifts/${data.shift_id}`)" />
  </AsyncContent>
</template>

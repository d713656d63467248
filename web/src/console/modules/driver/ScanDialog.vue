<script setup lang="ts">
// The gate's camera and verdict, for one departure and with the passenger's name.
import { computed, onMounted } from 'vue'
import UiDialog from '@/ui/UiDialog.vue'
import type { DriverDeparture } from '../gate/api'
import CameraScanner from '../gate/CameraScanner.vue'
import { signalVerdict, unlockSound } from '../gate/feedback'
import { useGate } from '../gate/useGate'
import VerdictPanel from '../gate/VerdictPanel.vue'

const { run } = defineProps<{ run: DriverDeparture }>()
defineEmits<{ close: [] }>()

const { scans, scan, admit } = useGate(() => run.departure_id, (verdict) => signalVerdict(verdict, true), { onBoard: true })
const name = computed(() => {
  const verdict = scans.value[0]?.verdict
  const scanned = verdict?.kind === 'unchecked' ? undefined : verdict?.ticket
  return run.passengers.find(({ ticket }) => ticket.ticket_id === scanned?.ticket_id)?.name
})

onMounted(unlockSound)
</script>

<template>
  <UiDialog :heading="$t('c.gate.ready')" wide @close="$emit('close')">
    <div class="space-y-3">
      <CameraScanner @scan="scan" />
      <p v-if="name" class="text-2xl font-semibold wrap-anywhere"><bdi>{{ name }}</bdi></p>
      <VerdictPanel :scan="scans[0]" @admit="admit(scans[0]!)" />
    </div>
  </UiDialog>
</template>

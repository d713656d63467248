<script setup lang="ts">
// The gate's camera and verdict, for one departure and with the passenger's name. What a ticket shows as text is looked up in the list.
import { computed, onMounted, ref } from 'vue'
import { networkProblem } from '@/api/problem'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiNotice from '@/ui/UiNotice.vue'
import FormField from '../../ui/FormField.vue'
import type { BoardingTicket, DriverDeparture } from '../gate/api'
import CameraScanner from '../gate/CameraScanner.vue'
import { signalVerdict, unlockSound } from '../gate/feedback'
import { listedPass, type ListedPass } from '../gate/listedPass'
import { useOfflineStore } from '../gate/offlineStore'
import { cleanBarcode } from '../gate/scannedText'
import { verifyTicket } from '../gate/ticketSignature'
import { useGate } from '../gate/useGate'
import VerdictPanel from '../gate/VerdictPanel.vue'
import PassBoarding from './PassBoarding.vue'
import PassengerList from './PassengerList.vue'
import { isBarcode, passengersWith } from './typedTicket'
import type { PassengerRow } from './useRun'

const { run, passengers } = defineProps<{ run: DriverDeparture; passengers: PassengerRow[]; stopIndex: number }>()
defineEmits<{ close: []; pass: [barcode: string] }>()

const access = useAccessStore()
const offline = useOfflineStore()
const { scans, scan, admit, board } = useGate(() => run.departure_id, (verdict): void => signalVerdict(boardingPass.value ? { kind: 'unchecked', problem: networkProblem } : verdict, true), { onBoard: true })
const nameOf = ({ ticket_id }: BoardingTicket): string | undefined => run.passengers.find(({ ticket }) => ticket.ticket_id === ticket_id)?.name
const name = computed(() => {
  const verdict = scans.value[0]?.verdict
  return verdict && 'ticket' in verdict && verdict.ticket ? nameOf(verdict.ticket) : undefined
})

const isUnreserved = computed((): boolean => {
  const verdict = scans.value[0]?.verdict
  return verdict?.kind === 'refuse' && verdict.problem.code === 'pass_not_reserved'
})
const mayTakePass = computed(() => isUnreserved.value && offline.isOnline && access.may('sellOnBoard'))

// Such a pass is not refused: it gets the tones that ask the driver to look. It stays shown when its last ride takes it off the list.
const boardingPass = computed<(ListedPass & { number: number }) | undefined>((shown) => {
  const last = scans.value[0]
  if (!last || !isUnreserved.value || !access.may('recordPassRide')) return undefined
  const pass = listedPass(verifyTicket(last.barcode, offline.lists.at(-1)?.keys ?? []), run)
  if (pass) return { ...pass, number: last.number }
  return shown?.number === last.number ? shown : undefined
})

const typed = ref('')
const lookedUp = ref('')
const found = computed(() => passengersWith(lookedUp.value, passengers))

function check(barcode: string): void {
  lookedUp.value = ''
  void scan(barcode)
}

function enter(): void {
  const text = cleanBarcode(typed.value)
  typed.value = ''
  if (isBarcode(text)) check(text)
  else if (text) lookedUp.value = text
}

onMounted(unlockSound)
</script>

<template>
  <UiDialog :heading="$t('c.gate.ready')" wide @close="$emit('close')">
    <div class="space-y-3">
      <CameraScanner @scan="check" />
      <PassengerList v-if="found.length" :heading="$t('c.driver.found', { count: found.length })" :rows="found" shows="both" />
      <UiNotice v-else-if="lookedUp" tone="warn">{{ $t('c.driver.typed.nobody') }}</UiNotice>
      <template v-else>
        <p v-if="name" class="text-2xl font-semibold wrap-anywhere"><bdi>{{ name }}</bdi></p>
        <PassBoarding v-if="boardingPass" :key="boardingPass.number" :run="run" :stop-index="stopIndex" :pass="boardingPass" :barcode="scans[0]!.barcode">
          <UiButton v-if="mayTakePass" class="w-full" @click="$emit('pass', scans[0]!.barcode)">{{ $t('c.driver.pass.other') }}</UiButton>
        </PassBoarding>
        <UiButton v-else-if="mayTakePass" variant="primary" class="min-h-14 w-full" @click="$emit('pass', scans[0]!.barcode)">{{ $t('c.driver.pass.use') }}</UiButton>
        <VerdictPanel v-if="!boardingPass" :scan="scans[0]" :name-of="nameOf" @admit="admit(scans[0]!)" @board="board(scans[0]!, $event)" />
      </template>
      <form @submit.prevent="enter">
        <FormField v-model="typed" :label="$t('c.driver.typed.label')" :hint="$t('c.driver.typed.hint')" autocomplete="off" autocapitalize="off" spellcheck="false" />
      </form>
    </div>
  </UiDialog>
</template>

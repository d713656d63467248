<script setup lang="ts">
// Scans that the server has refused afterwards. Each stays until it is dismissed.
import { useI18n } from 'vue-i18n'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import { confirmAction } from '../../composables/confirm'
import PageSection from '../../ui/PageSection.vue'
import type { StoredScan } from './gateStorage'
import { useOfflineStore } from './offlineStore'
import { useGateText } from './useGateText'

defineProps<{ conflictsText?: string }>()

const { t } = useI18n()
const text = useGateText()
const access = useAccessStore()
const offline = useOfflineStore()

const orderPath = ({ ticket }: StoredScan) => `/orders/${ticket.ticket_id.split('-')[0]}`
const dismiss = (scan: StoredScan) =>
  confirmAction({ heading: t('c.gate.dismiss'), text: t('c.gate.dismissText'), action: t('c.gate.dismiss'), run: () => offline.dismiss(scan) })
</script>

<template>
  <PageSection v-if="offline.conflicts.length" :heading="t('c.gate.conflicts')" :description="conflictsText ?? t('c.gate.conflictsText')" flush>
    <ul class="divide-y divide-line">
      <li v-for="scan in offline.conflicts" :key="scan.ticket.ticket_id" class="flex items-center justify-between gap-3 px-4 py-2">
        <div role="alert" class="min-w-0">
          <p class="font-medium text-danger">{{ text.conflict(scan.conflict!) }}</p>
          <p>{{ text.train(scan.ticket) }} · {{ scan.passStops ? t('c.gate.passRide', { route: text.route(scan.ticket) }) : text.place(scan.ticket) }}</p>
          <p v-if="scan.passStops" class="font-medium">{{ t('c.gate.passRideRefused') }}</p>
          <p class="text-sm text-muted">{{ t('c.gate.scannedHere', { time: text.time(scan.seenAt) }) }}</p>
          <RouterLink v-if="access.may('getAnyBooking')" :to="orderPath(scan)" class="link font-mono text-sm wrap-anywhere">{{ scan.reference ?? scan.ticket.pass_id ?? scan.ticket.ticket_id }}</RouterLink>
          <p v-else-if="!scan.passStops" class="font-mono text-sm wrap-anywhere text-muted">{{ scan.reference ?? scan.ticket.ticket_id }}</p>
        </div>
        <UiButton variant="quiet" @click="dismiss(scan)">{{ t('c.gate.dismiss') }}</UiButton>
      </li>
    </ul>
  </PageSection>
</template>

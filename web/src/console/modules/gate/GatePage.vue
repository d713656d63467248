<script setup lang="ts">
import { computed, onMounted, ref, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useEventListener, useLocalStorage } from '@vueuse/core'
import { Camera, CameraOff, Volume2, VolumeX } from '@lucide/vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiField from '@/ui/UiField.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useResource } from '../../composables/useResource'
import { useUrlState } from '../../composables/useUrlState'
import ConsolePage from '../../ui/ConsolePage.vue'
import PageSection from '../../ui/PageSection.vue'
import StatusTag from '../../ui/StatusTag.vue'
import CameraScanner from './CameraScanner.vue'
import DeparturePicker from './DeparturePicker.vue'
import { signalVerdict, unlockSound } from './feedback'
import { describeDeparture } from './listSources'
import MergePanel from './MergePanel.vue'
import OfflineLists from './OfflineLists.vue'
import { useOfflineStore } from './offlineStore'
import RecentScans from './RecentScans.vue'
import ScanConflicts from './ScanConflicts.vue'
import { cleanBarcode } from './scannedText'
import { useGate } from './useGate'
import { useGateText } from './useGateText'
import VerdictPanel from './VerdictPanel.vue'

const { t } = useI18n()
const text = useGateText()
const access = useAccessStore()
const offline = useOfflineStore()
const url = useUrlState({ departure: '' })
const served = computed(() => url.departure || undefined)
const hasSound = useLocalStorage('chepiao.gate.sound', true)
const usesCamera = ref(false)
const isPicking = ref(false)
const typed = ref('')
const field = useTemplateRef<HTMLInputElement>('field')

const { scans, scan, admit, board } = useGate(() => served.value, (verdict) => signalVerdict(verdict, hasSound.value))
const departure = useResource(
  async () => {
    await offline.ready
    const id = served.value
    return id ? (offline.lists.find((list) => list.departure.id === id)?.departure ?? describeDeparture(id)) : undefined
  },
  { watch: served },
)

function enter() {
  const barcode = cleanBarcode(typed.value)
  typed.value = ''
  if (barcode) void scan(barcode)
}

// Some scanners end a code with Tab.
function enterOnTab(event: KeyboardEvent) {
  if (typed.value.length < 100) return
  event.preventDefault()
  enter()
}

function serve(id: string) {
  url.departure = id
  isPicking.value = false
}

// A scanner types wherever the focus is, such as on the button that was pressed last.
useEventListener('keydown', ({ key, ctrlKey, metaKey, altKey }) => {
  const isElsewhere = document.activeElement?.closest('input, select, textarea, dialog, [role=dialog], [role=menu]')
  if (/^\S$/.test(key) && !ctrlKey && !metaKey && !altKey && !isElsewhere) field.value?.focus({ preventScroll: true })
})
useEventListener(['click', 'keydown'], unlockSound)
// On a touch screen the focus would open the keyboard over the verdict.
onMounted(() => window.matchMedia?.('(pointer: coarse)').matches || field.value?.focus())
</script>

<template>
  <ConsolePage>
    <template #tags>
      <StatusTag :tone="offline.isOnline ? 'good' : 'warn'">{{ t(offline.isOnline ? 'c.gate.online' : 'c.gate.offline') }}</StatusTag>
    </template>
    <template #actions>
      <UiButton :aria-label="t('c.gate.sound')" :aria-pressed="hasSound" @click="hasSound = !hasSound">
        <component :is="hasSound ? Volume2 : VolumeX" class="size-5" aria-hidden="true" />
      </UiButton>
      <UiButton :variant="usesCamera ? 'plain' : 'primary'" @click="usesCamera = !usesCamera">
        <component :is="usesCamera ? CameraOff : Camera" class="size-5" aria-hidden="true" />
        {{ t(usesCamera ? 'c.gate.camera.stop' : 'c.gate.camera.start') }}
      </UiButton>
    </template>
    <div class="grid items-start gap-4 xl:grid-cols-[minmax(0,3fr)_minmax(0,2fr)]">
      <div class="min-w-0 space-y-4">
        <CameraScanner v-if="usesCamera" @scan="scan" />
        <VerdictPanel :scan="scans[0]" @admit="admit(scans[0]!)" @board="board(scans[0]!, $event)" />
        <form @submit.prevent="enter">
          <UiField v-slot="{ id, describedBy }" :label="t('c.gate.barcode')" :hint="t('c.gate.barcodeHint')">
            <input
              :id="id"
              ref="field"
              v-model="typed"
              :aria-describedby="describedBy"
              autocomplete="off"
              autocapitalize="off"
              autocorrect="off"
              spellcheck="false"
              enterkeyhint="go"
              class="control font-mono"
              @keydown.tab="enterOnTab"
            />
          </UiField>
        </form>
      </div>
      <div class="min-w-0 space-y-4">
        <MergePanel />
        <ScanConflicts />
        <PageSection :heading="t('c.gate.accepts')">
          <UiProblem v-if="departure.problem" :problem="departure.problem" :retry="departure.reload" />
          <p v-else class="font-medium">{{ !served ? t('c.gate.allDepartures') : departure.data?.id === served ? text.departure(departure.data) : t('common.loading') }}</p>
          <div class="mt-3 flex flex-wrap gap-2 empty:hidden">
            <UiButton v-if="access.may('listDepartures')" @click="isPicking = true">{{ t('c.gate.choose') }}</UiButton>
            <UiButton v-if="served" variant="quiet" @click="serve('')">{{ t('c.gate.acceptAll') }}</UiButton>
          </div>
        </PageSection>
        <OfflineLists v-if="access.may('getBoarding')" :served="served" />
        <RecentScans v-if="scans.length" :scans="scans" />
      </div>
    </div>
    <DeparturePicker v-if="isPicking" :heading="t('c.gate.choose')" @pick="serve" @close="isPicking = false" />
  </ConsolePage>
</template>

<script setup lang="ts">
import { ref, watch } from 'vue'
import { useIntervalFn } from '@vueuse/core'
import { useI18n } from 'vue-i18n'
import { get, post } from '@/api/client'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { confirmAction } from '@/console/composables/confirm'
import { useFormat } from '@/console/composables/useFormat'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import StatusTag from '@/console/ui/StatusTag.vue'
import { saveFile } from '@/features/order/saveFile'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { fetchArchive, type Backup, type Section } from './api'

const { section } = defineProps<{ section: Section }>()
const emit = defineEmits<{ finished: [] }>()

const { t } = useI18n()
const access = useAccessStore()
const format = useFormat()
const list = useResource((signal) => get('/admin/backups', { signal }), { watch: () => section })
const progress = ref({ name: '', share: 0 })

const { run: start, pending: isStarting, problem: startProblem } = useAsyncAction(async () => (list.data = await post('/admin/backups')))
const { run: download, pending: isDownloading, problem: downloadProblem } = useAsyncAction(async (backup: Backup) => {
  progress.value = { name: backup.name, share: 0 }
  saveFile(await fetchArchive(backup, (share) => (progress.value.share = share)), `${backup.name}.tar`)
})

function accept(state: string): Promise<boolean> {
  return confirmAction({
    heading: t('c.goLive.backups.acceptHeading'),
    text: t(`c.goLive.backups.acceptEffects.${state}`),
    action: t('c.goLive.backups.accept'),
    run: async () => (list.data = await post('/admin/backups/accept-folder')),
  })
}

useIntervalFn(() => void (list.data?.running && !list.pending && list.reload()), 1000)
watch(() => list.data, (now, before) => {
  if (now && before && !now.running && (before.running || now.backups[0]?.name !== before.backups[0]?.name)) emit('finished')
})
</script>

<template>
  <div class="space-y-3 border-t border-line pt-4">
    <AsyncContent v-slot="{ data }" :of="list">
      <div class="flex flex-wrap items-center justify-between gap-3">
        <div class="min-w-0">
          <h3 class="font-semibold">{{ $t('c.goLive.backups.heading') }}</h3>
          <code class="text-sm text-muted wrap-anywhere">{{ data.folder }}</code>
        </div>
        <UiButton v-if="access.may('startBackup')" :pending="isStarting || data.running" @click="start">{{ $t('c.goLive.backups.now') }}</UiButton>
      </div>
      <p class="text-sm text-muted">{{ $t('c.goLive.backups.kept', data.kept) }}</p>
      <UiProblem :problem="startProblem ?? downloadProblem" />
      <UiNotice v-if="data.folder_state !== 'ready'" tone="danger">
        <p>{{ $t(`c.goLive.backups.states.${data.folder_state}`) }}</p>
        <UiButton v-if="access.may('acceptBackupFolder')" class="mt-2" @click="accept(data.folder_state)">{{ $t('c.goLive.backups.accept') }}</UiButton>
      </UiNotice>
      <UiNotice v-else-if="data.failure && !data.running" tone="danger" class="wrap-anywhere">{{ $t('c.goLive.backups.failed', { reason: data.failure }) }}</UiNotice>
      <ul v-if="data.backups.length" class="divide-y divide-line">
        <li v-for="backup in data.backups" :key="backup.name" class="flex items-center gap-3 py-2">
          <span class="flex grow flex-wrap items-center gap-x-3 gap-y-1">
            {{ format.dateTime(backup.made_at) }}
            <StatusTag>{{ $t(`c.goLive.backups.generations.${backup.generation}`) }}</StatusTag>
          </span>
          <span class="whitespace-nowrap text-muted">{{ $t('c.goLive.backups.size', { size: format.number(Math.ceil(backup.size / 100_000) / 10) }) }}</span>
          <UiButton v-if="access.may('downloadBackup')" :disabled="isDownloading || isStarting || data.running" @click="download(backup)">
            {{ isDownloading && progress.name === backup.name ? format.percent(progress.share) : $t('c.goLive.backups.download') }}
          </UiButton>
        </li>
      </ul>
      <p v-if="data.backups.length || data.folder_state === 'ready'" class="text-sm text-muted">{{ $t(data.backups.length ? 'c.goLive.backups.keepSafe' : 'c.goLive.backups.none') }}</p>
    </AsyncContent>
  </div>
</template>

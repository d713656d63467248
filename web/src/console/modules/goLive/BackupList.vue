<script setup lang="ts">
import { ref, watch } from 'vue'
import { useIntervalFn } from '@vueuse/core'
import { get, post } from '@/api/client'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useFormat } from '@/console/composables/useFormat'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import { saveFile } from '@/features/order/saveFile'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { fetchArchive, type Backup, type Section } from './api'

const { section } = defineProps<{ section: Section }>()
const emit = defineEmits<{ finished: [] }>()

const access = useAccessStore()
const format = useFormat()
const list = useResource((signal) => get('/admin/backups', { signal }), { watch: () => section })
const progress = ref({ name: '', share: 0 })

const { run: start, pending: isStarting, problem: startProblem } = useAsyncAction(async () => (list.data = await post('/admin/backups')))
const { run: download, pending: isDownloading, problem: downloadProblem } = useAsyncAction(async (backup: Backup) => {
  progress.value = { name: backup.name, share: 0 }
  saveFile(await fetchArchive(backup, (share) => (progress.value.share = share)), `${backup.name}.tar`)
})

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
      <UiProblem :problem="startProblem ?? downloadProblem" />
      <UiNotice v-if="data.failure && !data.running" tone="danger" class="wrap-anywhere">{{ $t('c.goLive.backups.failed', { reason: data.failure }) }}</UiNotice>
      <ul v-if="data.backups.length" class="divide-y divide-line">
        <li v-for="backup in data.backups" :key="backup.name" class="flex items-center gap-3 py-2">
          <span class="grow">{{ format.dateTime(backup.made_at) }}</span>
          <span class="whitespace-nowrap text-muted">{{ $t('c.goLive.backups.size', { size: format.number(Math.ceil(backup.size / 100_000) / 10) }) }}</span>
          <UiButton v-if="access.may('downloadBackup')" :disabled="isDownloading || isStarting || data.running" @click="download(backup)">
            {{ isDownloading && progress.name === backup.name ? format.percent(progress.share) : $t('c.goLive.backups.download') }}
          </UiButton>
        </li>
      </ul>
      <p class="text-sm text-muted">{{ $t(data.backups.length ? 'c.goLive.backups.keepSafe' : 'c.goLive.backups.none') }}</p>
    </AsyncContent>
  </div>
</template>

<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { useIntervalFn } from '@vueuse/core'
import { confirmAction } from '@/console/composables/confirm'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import PageSection from '@/console/ui/PageSection.vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import type { Scope } from '../../shared/useScope'
import { getCallback, resendCallback } from '../callbacks/api'
import CallbackState from '../callbacks/CallbackState.vue'
import { useTaskFormat } from './useTaskFormat'

const { id, isStaff } = defineProps<{ id: string; isStaff: boolean }>()

const { t } = useI18n()
const access = useAccessStore()
const format = useTaskFormat()
const scope: Scope = { isStaff, root: isStaff ? '/admin/agency' : '/agency' }
const callback = useResource((signal) => getCallback(scope, id, signal))
const triesShown = 10

// Deliveries are not in the event stream.
useIntervalFn(() => callback.data?.state === 'waiting' && !callback.pending && callback.reload(), 3_000)

async function replay(): Promise<void> {
  const run = () => resendCallback(scope, id)
  if (await confirmAction({ heading: t('a.tasks.callback.replay'), text: t('a.tasks.callback.replayText'), action: t('a.tasks.callback.replay'), run })) await callback.reload()
}
</script>

<template>
  <PageSection :heading="t('a.tasks.callback.heading')">
    <template v-if="!isStaff || access.may('replayMemberCallback')" #actions>
      <UiButton variant="quiet" class="-my-2" @click="replay">{{ t('a.tasks.callback.replay') }}</UiButton>
    </template>
    <AsyncContent v-slot="{ data }" :of="callback">
      <p class="wrap-anywhere"><CallbackState :state="data.state" /> {{ data.url }}</p>
      <ul class="mt-2 space-y-1 text-sm">
        <li v-for="attempt in data.tries.slice(-triesShown)" :key="attempt.number" class="truncate">
          <span class="text-muted">{{ format.moment(attempt.at) }}</span>
          {{ attempt.status ? `HTTP ${attempt.status}` : t('a.tasks.callback.noAnswer') }} <span class="text-muted" :title="attempt.said">{{ attempt.said }}</span>
        </li>
        <li v-if="data.next_at && data.state === 'waiting'" class="text-muted">{{ t('a.tasks.callback.next', { at: format.moment(data.next_at) }) }}</li>
      </ul>
    </AsyncContent>
  </PageSection>
</template>

<script setup lang="ts">
import { useLoad } from '@/composables/useLoad'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { api } from '../api'
import type { Channel } from '../types'
import { channelText } from './channelText'

const { channel } = defineProps<{ channel: Channel }>()
defineEmits<{ edit: []; delete: [] }>()

const { data: receipt, load: test, pending, problem } = useLoad(() => api.testChannel(channel.name))
</script>

<template>
  <li class="card min-w-0 space-y-3 p-5 wrap-anywhere">
    <div>
      <h2 class="text-lg font-semibold">{{ channel.name }}</h2>
      <p class="text-sm text-muted">
        {{ channelText('kind', channel.kind) }} ·
        {{ channel.events.map((event) => $t(`w.channels.event.${event}`)).join($t('w.app.listSeparator')) || $t('w.channels.allEvents') }}
      </p>
    </div>
    <UiProblem :problem="problem" />
    <template v-if="receipt && !pending && !problem">
      <UiNotice v-if="receipt.outcome === 'sent'" tone="good">{{ $t('notification.sent') }}</UiNotice>
      <UiNotice v-else tone="danger">{{ $t('notification.notSent', { why: receipt.said }) }}</UiNotice>
    </template>
    <p v-if="!channel.can_change" class="text-sm text-muted">{{ $t('w.form.sharedFile') }}</p>
    <div class="flex flex-wrap gap-2">
      <UiButton :pending="pending" @click="test()">{{ $t('notification.test') }}</UiButton>
      <UiButton v-if="channel.can_change" @click="$emit('edit')">{{ $t('w.form.edit') }}</UiButton>
      <UiButton v-if="channel.can_change" @click="$emit('delete')">{{ $t('w.form.delete') }}</UiButton>
    </div>
  </li>
</template>

<script setup lang="ts">
import type { Message } from '../types'
import LocalTime from '../ui/LocalTime.vue'
import StatusBadge, { type Tone } from '../ui/StatusBadge.vue'

defineProps<{ messages: Message[] }>()

const tones: Record<Message['state'], Tone> = { sent: 'good', waiting: 'warn', failed: 'danger' }
</script>

<template>
  <section>
    <h2 class="mb-3 text-lg font-semibold">{{ $t('w.channels.history') }}</h2>
    <ul class="card divide-y divide-line">
      <li v-for="message in messages" :key="message.id" class="flex items-start justify-between gap-3 px-5 py-3">
        <div class="min-w-0 wrap-anywhere">
          <p>{{ message.title }}</p>
          <p class="text-sm text-muted">
            {{ message.channel }} · <LocalTime :at="message.at" />
            <template v-if="message.attempts > 1"> · {{ $t('w.channels.attempts', { count: message.attempts }) }}</template>
          </p>
          <p v-if="message.state !== 'sent' && message.said" class="text-sm text-muted">{{ message.said }}</p>
        </div>
        <StatusBadge :tone="tones[message.state]">{{ $t(`w.channels.state.${message.state}`) }}</StatusBadge>
      </li>
    </ul>
  </section>
</template>

<script setup lang="ts">
import { watch } from 'vue'
import { useCountdown } from '@/composables/useCountdown'

const { until, label = 'order.timeLeft' } = defineProps<{ until: string; label?: 'order.timeLeft' | 'order.timeLeftToConfirm' }>()
const emit = defineEmits<{ over: [] }>()

const { seconds, text } = useCountdown(() => until)

// Told again until the parent takes the countdown away: the server may see the end a moment later.
const againMs = 2000
watch(
  () => seconds.value === 0,
  (over, _, onCleanup) => {
    if (!over) return
    emit('over')
    const timer = setInterval(() => emit('over'), againMs)
    onCleanup(() => clearInterval(timer))
  },
  { immediate: true },
)
</script>

<template>
  <div>
    <p class="text-sm text-muted">{{ $t(label) }}</p>
    <p
      role="timer"
      :aria-label="$t(label)"
      class="text-4xl font-semibold tracking-tight"
      :class="seconds < 60 ? 'text-danger' : 'text-ink'"
    >
      {{ text }}
    </p>
  </div>
</template>

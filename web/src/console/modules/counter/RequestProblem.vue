<script setup lang="ts">
// The error of a durable request. While its outcome is unknown, it has to be sent again or discarded.
import { useTemplateRef, watch, type ComponentPublicInstance } from 'vue'
import type { Problem } from '@/api/problem'
import { useProblemText } from '@/composables/useProblemText'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'

defineProps<{ problem: Problem | undefined; isUncertain: boolean }>()
defineEmits<{ retry: []; discard: [] }>()
const problemText = useProblemText()
const retry = useTemplateRef<ComponentPublicInstance>('retry')

watch(retry, (button) => button?.$el.focus(), { flush: 'post' })
</script>

<template>
  <UiNotice v-if="problem || isUncertain" tone="danger">
    <div class="flex flex-wrap items-center justify-between gap-3">
      <div>
        <p v-if="problem">{{ problemText(problem) }}</p>
        <p v-if="isUncertain">{{ $t('c.counter.uncertain') }}</p>
        <a v-else-if="problem?.code === 'waiting_room'" href="/" class="underline">{{ $t('c.counter.joinQueue') }}</a>
      </div>
      <div v-if="isUncertain" class="flex gap-2">
        <UiButton ref="retry" @click="$emit('retry')">{{ $t('common.retry') }}</UiButton>
        <UiButton @click="$emit('discard')">{{ $t('c.counter.discard') }}</UiButton>
      </div>
    </div>
  </UiNotice>
</template>

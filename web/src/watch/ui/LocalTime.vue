<script setup lang="ts">
import { computed } from 'vue'
import { locale } from '@/i18n'

const { at } = defineProps<{ at: string }>()

const options: Intl.DateTimeFormatOptions = { month: 'short', day: 'numeric', hour: '2-digit', minute: '2-digit', second: '2-digit', hourCycle: 'h23' }
const text = computed(() => new Date(at).toLocaleString(locale.value === 'zh' ? 'zh-CN' : 'en-GB', options))
</script>

<template>
  <time :datetime="at" class="whitespace-nowrap">{{ text }}</time>
</template>

<script setup lang="ts">
import { computed } from 'vue'
import { locale, setLocale } from '@/i18n'

const languages = {
  en: { tag: 'en', name: 'English', short: 'EN' },
  zh: { tag: 'zh-CN', name: '中文', short: '中文' },
}
const other = computed(() => (locale.value === 'zh' ? 'en' : 'zh'))
</script>

<template>
  <button type="button" :lang="languages[other].tag" class="on-rail min-h-11 rounded px-2 sm:px-3" @click="setLocale(other)">
    <span class="sm:hidden">{{ languages[other].short }}</span>
    <span class="max-sm:hidden">{{ languages[other].name }}</span>
  </button>
</template>

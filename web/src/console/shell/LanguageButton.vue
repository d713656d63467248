<script setup lang="ts">
import { locale, setLocale } from '@/i18n'
import { chineseName } from '../i18n/staffLanguages'
</script>

<template>
  <button
    type="button"
    :lang="locale === 'zh' || chineseName() === 'Chinese' ? 'en' : 'zh-CN'"
    class="min-h-10 shrink-0 rounded-lg px-2 hover:bg-rail-soft"
    @click="setLocale(locale === 'zh' ? 'en' : 'zh')"
  >
    {{ locale === 'zh' ? 'English' : chineseName() }}
  </button>
</template>

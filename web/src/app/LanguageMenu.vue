<script setup lang="ts">
// The language menu. The native list lies unseen over a label that is short enough for a phone's header.
import { language } from '@/i18n'
import { languages, languageTag, type Language } from '@/i18n/languages'
import { chooseLanguage, offeredLanguages } from '@/i18n/shopLanguage'
import UiChevron from '@/ui/UiChevron.vue'

async function choose({ target }: Event): Promise<void> {
  const menu = target as HTMLSelectElement
  await chooseLanguage(menu.value as Language).finally(() => (menu.value = language.value))
}
</script>

<template>
  <div v-if="offeredLanguages.length > 1" class="on-rail relative flex min-h-11 items-center gap-0.5 rounded px-1.5 -outline-offset-2 outline-on-header has-focus-visible:outline-3 sm:px-3">
    <span aria-hidden="true" class="uppercase sm:hidden">{{ language === 'zh' ? languages.zh.name : language }}</span>
    <span aria-hidden="true" class="max-sm:hidden">{{ languages[language].name }}</span>
    <UiChevron />
    <select :value="language" :aria-label="$t('app.language')" class="absolute inset-0 size-full cursor-pointer bg-white text-base text-ink opacity-0" @change="choose">
      <option v-for="code in offeredLanguages" :key="code" :value="code" :lang="languageTag(code)">{{ languages[code].name }}</option>
    </select>
  </div>
</template>

<script setup lang="ts">
// A page's title and text in one language, beside their preview.
import FormField from '@/console/ui/FormField.vue'
import PageSection from '@/console/ui/PageSection.vue'
import MarkdownText from '@/features/shop/MarkdownText.vue'
import type { Locale } from '@/i18n'
import { languageTag } from '@/i18n/languages'

defineProps<{ language: Locale; titleError?: string; textError?: string }>()
const title = defineModel<string>('title', { required: true })
const text = defineModel<string>('text', { required: true })
</script>

<template>
  <PageSection :heading="$t(`c.shop.pages.language.${language}`)" :data-language="language">
    <div class="grid gap-4 lg:grid-cols-2">
      <div class="min-w-0 space-y-3">
        <FormField v-model="title" :label="$t('c.shop.pages.pageTitle')" :error="titleError" :lang="languageTag(language)" maxlength="80" />
        <FormField v-model="text" multiline rows="12" :label="$t('c.shop.pages.text')" :hint="$t('c.shop.pages.textHint')" :error="textError" :lang="languageTag(language)" />
      </div>
      <figure class="flex min-w-0 flex-col" :class="{ 'max-lg:hidden': !text.trim() }">
        <figcaption class="mb-1 text-sm text-muted">{{ $t('c.shop.preview') }}</figcaption>
        <div tabindex="0" :lang="languageTag(language)" class="max-h-[28rem] grow overflow-y-auto rounded-lg border border-line p-4">
          <template v-if="text.trim()">
            <p class="mb-3 text-2xl font-semibold wrap-anywhere">{{ title }}</p>
            <MarkdownText :text="text" :top-level="3" />
          </template>
        </div>
      </figure>
    </div>
  </PageSection>
</template>

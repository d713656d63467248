<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Alert } from '@/api/types'
import { language } from '@/i18n'
import UiNotice from '@/ui/UiNotice.vue'

// The operator's messages about disruptions. The first few are listed; the rest open on request.
const { alerts } = defineProps<{ alerts: readonly Alert[] }>()
const all = ref(false)

const shownAtFirst = 3
const tones = { severe: 'danger', warning: 'warn', info: 'info' } as const

// The page's language, else English, else the text without a language, else any.
function translated(texts: Alert['header']) {
  const inLanguage = (code: string) => texts.find((text) => text.language.toLowerCase().split('-')[0] === code)
  return inLanguage(language.value) ?? inLanguage('en') ?? inLanguage('') ?? texts[0]
}

const shown = computed(() =>
  alerts.slice(0, all.value ? undefined : shownAtFirst).map(({ severity, header, description, url }) => ({
    tone: tones[severity], header: translated(header), description: translated(description), url: translated(url)?.text,
  })),
)
</script>

<template>
  <section v-if="alerts.length" class="space-y-2" :aria-label="$t('journey.alerts')">
    <UiNotice v-for="({ tone, header, description, url }, index) in shown" :key="index" :tone="tone" class="wrap-anywhere">
      <p v-if="header" :lang="header.language || undefined" class="font-semibold">{{ header.text }}</p>
      <p v-if="description" :lang="description.language || undefined" class="whitespace-pre-line">{{ description.text }}</p>
      <a v-if="url" :href="url" target="_blank" rel="noopener noreferrer" class="inline-flex min-h-11 items-center underline underline-offset-4">
        {{ $t('journey.alertMore') }}
      </a>
    </UiNotice>
    <button v-if="shown.length < alerts.length" type="button" class="min-h-11 text-rail underline underline-offset-4" @click="all = true">
      {{ $t('journey.alerts') }} (+{{ alerts.length - shown.length }})
    </button>
  </section>
</template>

<script setup lang="ts">
// The server's health checks.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import PageSection from '../../ui/PageSection.vue'
import type { Health } from './api'
import StatusRows from './StatusRows.vue'

const { checks } = defineProps<{ checks: Health['checks'] }>()

const tones = { ok: 'good', notice: 'warn', warning: 'warn', critical: 'danger' } as const

const { t, locale } = useI18n()

const rows = computed(() => {
  const language = locale.value === 'en' ? 'en' : 'zh'
  return checks.map((each) => ({ label: each[`label_${language}`], value: each[`text_${language}`], tone: tones[each.level], to: each.page }))
})
</script>

<template>
  <PageSection :heading="t('c.dashboard.health.heading')" flush>
    <StatusRows :rows="rows" />
  </PageSection>
</template>

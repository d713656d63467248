<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import ActionMenu, { type MenuAction } from '@/console/ui/ActionMenu.vue'
import DetailList from '@/console/ui/DetailList.vue'
import LinkButton from '@/console/ui/LinkButton.vue'
import StatusTag from '@/console/ui/StatusTag.vue'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import CopyButton from '@/console/ui/CopyButton.vue'
import { serverText } from '../../shared/serverText'
import type { ApiKey } from './api'

const { apiKey } = defineProps<{ apiKey: ApiKey; user: string; actions: (MenuAction | false)[]; mayTest: boolean }>()
defineEmits<{ test: [] }>()

const { t } = useI18n()
const format = useFormat()
const details = computed(() => [
  { id: 'apiKey', label: 'api_key' },
  { label: t('a.keys.method'), value: t(`a.keys.methods.${apiKey.tier}`) },
  { label: t('a.keys.addresses'), value: apiKey.addresses.join(', ') || t('a.keys.anyAddress') },
  { label: t('a.keys.callbackUrl'), value: apiKey.callback_url ?? t('a.keys.none') },
  { label: t('a.keys.rate'), value: t('a.keys.perMinute', { count: format.number(apiKey.requests_per_minute) }) },
  { label: t('a.keys.lastUsed'), value: apiKey.used_at ? format.dateTime(apiKey.used_at) : t('a.keys.never') },
  { label: t('a.keys.created'), value: format.dateTime(apiKey.created_at) },
])
</script>

<template>
  <section class="card min-w-0 space-y-3 p-4" :aria-label="apiKey.name">
    <div class="flex items-center gap-2">
      <h2 class="text-lg font-semibold wrap-anywhere">{{ apiKey.name }}</h2>
      <StatusTag :tone="apiKey.enabled ? 'good' : 'neutral'">{{ t(apiKey.enabled ? 'a.keys.enabled' : 'a.keys.disabled') }}</StatusTag>
      <span class="ms-auto"><ActionMenu compact :label="t('a.keys.actionsOf', { name: apiKey.name })" :actions="actions" /></span>
    </div>
    <UiNotice v-for="warning in apiKey.warnings" :key="warning.name" tone="warn">{{ serverText(warning, 'text') }}</UiNotice>
    <DetailList :items="details">
      <template #apiKey>
        <span v-if="apiKey.api_key" class="flex items-start gap-1"><code class="font-mono">{{ apiKey.api_key }}</code><CopyButton :text="apiKey.api_key" name="api_key" class="-my-1.5" /></span>
        <template v-else><code class="font-mono">{{ apiKey.prefix }}…</code> <span class="text-sm text-muted">{{ t('a.keys.shownAfterUse') }}</span></template>
      </template>
    </DetailList>
    <div class="flex flex-wrap gap-2">
      <UiButton v-if="mayTest" @click="$emit('test')">{{ t('a.keys.test.open') }}</UiButton>
      <LinkButton :to="{ path: '/logs', query: { key: apiKey.key_id, user: user || undefined } }">{{ t('a.keys.calls') }}</LinkButton>
    </div>
  </section>
</template>

<script setup lang="ts">
// One edit of a draft, with the old and new value of each field that it changes.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAccessStore } from '@/stores/access'
import { useResource } from '../../../composables/useResource'
import StatusTag from '../../../ui/StatusTag.vue'
import { settingsApi } from '../../settings/api'
import { keyParts } from '../api'
import EditTag from '../EditTag.vue'
import type { DraftChange } from '../types'
import { changeLines } from './changeLines'
import { useChangeWording } from './changeWording'

const { change, lineName = (id: string) => id } = defineProps<{ change: DraftChange; lineName?: (id: string) => string }>()

const { t, te, locale } = useI18n()
const wordingOf = useChangeWording()
const access = useAccessStore()
const settings = useResource(async (signal) => (change.collection === 'selling-settings' && access.may('getOperatorSettings') ? (await settingsApi.get(signal)).settings : []))

// Lines are compared as text, so stations that share a name need their codes.
const stationNames = computed(() => {
  const entries = Object.entries((locale.value === 'en' && change.station_names_en) || change.station_names)
  const counts = new Map<string, number>()
  for (const [, name] of entries) counts.set(name, (counts.get(name) ?? 0) + 1)
  return Object.fromEntries(entries.map(([code, name]) => [code, counts.get(name) === 1 ? name : `${name} (${code})`]))
})
const lines = computed(() => {
  const localized = { ...change, station_names: stationNames.value }
  return changeLines(localized, wordingOf(localized, settings.data))
})
const title = computed(() => {
  const entity = change.after ?? change.before ?? {}
  const subject = change.collection === 'own-changes' ? ((entity['own'] ?? entity['source'] ?? {}) as typeof entity) : entity
  const { numbers, name_zh, name_en, name = locale.value === 'en' ? (name_en ?? name_zh) : (name_zh ?? name_en) } = subject
  if (Array.isArray(numbers)) return numbers.join('/')
  const key = keyParts(change.key)
  const parts = change.collection === 'own-changes' ? keyParts(key[1] ?? '') : key
  if (typeof name === 'string') return (change.collection === 'stations' && stationNames.value[parts[0] ?? '']) || name
  const names = parts.map((part) => stationNames.value[part] ?? part.replace(/line:([^;,]+)/g, (_, id: string) => lineName(id))).filter(Boolean)
  return names.join(' · ') || (change.collection === 'own-changes' ? t(`c.catalog.collections.${key[0] ?? ''}`) : '')
})
const collection = computed(() => (te(`c.catalog.collections.${change.collection}`) ? t(`c.catalog.collections.${change.collection}`) : change.collection))
</script>

<template>
  <li class="flex items-start gap-2 px-4 py-1.5">
    <details :open="change.edit === 'changed' && lines.length <= 6" class="min-w-0 flex-1">
      <summary class="py-1.5 wrap-anywhere">
        <EditTag :edit="change.edit" />
        <span class="mx-2 text-muted">{{ collection }}</span>
        <span class="me-2 font-medium">{{ title }}</span>
        <StatusTag v-if="change.conflict" tone="danger">{{ $t('c.catalog.draft.conflict') }}</StatusTag>
      </summary>
      <dl class="mb-1 grid gap-x-4 gap-y-0.5 ps-4 text-sm wrap-anywhere sm:grid-cols-[minmax(7rem,auto)_minmax(0,1fr)]">
        <template v-for="{ label, before, after } in lines" :key="label">
          <dt class="text-muted">{{ label }}</dt>
          <dd>
            <del v-if="before" class="text-danger">{{ before }}</del>
            <span v-if="before && after"> → </span>
            <ins v-if="after" class="text-rail-deep no-underline">{{ after }}</ins>
          </dd>
        </template>
      </dl>
    </details>
    <slot :title="title || collection" />
  </li>
</template>

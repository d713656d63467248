<script setup lang="ts">
// The operator's own texts in one language, with what is missing in each offered one.
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { refDebounced } from '@vueuse/core'
import { get } from '@/api/client'
import type { Schemas } from '@/api/types'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import CheckField from '@/console/ui/CheckField.vue'
import EmptyState from '@/console/ui/EmptyState.vue'
import FilterBar from '@/console/ui/FilterBar.vue'
import FormField from '@/console/ui/FormField.vue'
import StatusTag from '@/console/ui/StatusTag.vue'
import { languages, languageTag, type Language } from '@/i18n/languages'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { allLanguages, languageOptions, offeredLanguages } from './offeredLanguages'
import TranslateDialog from './TranslateDialog.vue'

const pageSize = 10
const shownMax = 1000
const { t } = useI18n()
const access = useAccessStore()
const language = ref<Language>(offeredLanguages()[0])
const search = ref('')
const q = refDebounced(search, 250)
const onlyMissing = ref(false)
const limit = ref(pageSize)
const editing = ref<{ language: Language; entry: Schemas['OperatorText'] }>()

watch([language, q, onlyMissing], () => (limit.value = pageSize))
// The list keeps its language, because it stays on the page while another one loads.
const list = useResource(
  async (signal) => {
    const path = { language: language.value }
    return { ...path, ...(await get('/admin/translations/{language}', { path, query: { q: q.value || undefined, missing: onlyMissing.value, limit: limit.value }, signal })) }
  },
  { watch: () => [language.value, q.value, onlyMissing.value, limit.value, offeredLanguages()].join() },
)
const progress = computed(() => Object.entries(list.data?.missing ?? {}).map(([code, count]) => ({ code, name: languages[code as Language].name, count })))
</script>

<template>
  <p class="mb-3 text-sm text-muted">{{ t('c.wording.translations.description') }}</p>
  <p class="mb-3 flex min-h-6 flex-wrap gap-2">
    <StatusTag v-for="{ code, name, count } in progress" :key="code" :tone="count ? 'warn' : 'good'">
      {{ t(count ? 'c.wording.translations.missingIn' : 'c.wording.translations.completeIn', { name, count }) }}
    </StatusTag>
  </p>
  <FilterBar class="mb-3">
    <UiSelect v-model="language" :label="t('c.wording.translations.language')" :options="languageOptions(allLanguages)" />
    <FormField v-model="search" type="search" class="grow" :label="t('c.wording.translations.search')" />
    <CheckField v-model="onlyMissing" class="col-span-2" :label="t('c.wording.translations.onlyMissing')" />
  </FilterBar>
  <AsyncContent v-slot="{ data }" :of="list">
    <p role="status" class="text-sm text-muted">{{ t('c.wording.count', { shown: data.texts.length, total: data.total }) }}</p>
    <EmptyState v-if="data.total === 0" />
    <ul v-else class="divide-y divide-line">
      <li v-for="(entry, index) in data.texts" :key="entry.source" :data-kind="entry.kind" class="grid items-start gap-x-4 gap-y-2 py-3 wrap-anywhere md:grid-cols-[1fr_1fr_12rem]">
        <div :id="`source-${index}`">
          <p class="text-xs text-muted">{{ t(`c.wording.translations.kinds.${entry.kind}`) }}</p>
          <p class="line-clamp-3">{{ entry.source }}</p>
        </div>
        <p v-if="entry.missing"><StatusTag tone="warn">{{ t('c.wording.translations.missing') }}</StatusTag></p>
        <div v-else>
          <p class="text-xs text-muted">{{ t(entry.text ? 'c.wording.translations.own' : 'c.wording.translations.shown') }}</p>
          <p class="line-clamp-3" :class="{ 'font-medium': entry.text }" :lang="languageTag(data.language)">{{ entry.text ?? entry.untranslated }}</p>
        </div>
        <div class="flex md:justify-end">
          <UiButton v-if="access.may('translateText')" :aria-describedby="`source-${index}`" @click="editing = { language: data.language, entry }">
            {{ t(entry.kind === 'unused' ? 'c.wording.translations.view' : 'c.wording.translations.translate') }}
          </UiButton>
        </div>
      </li>
    </ul>
    <UiButton v-if="data.total > limit && limit < shownMax" @click="limit = Math.min(limit + 100, shownMax)">{{ t('c.wording.showMore') }}</UiButton>
  </AsyncContent>
  <TranslateDialog v-if="editing" v-bind="editing" @saved="list.reload" @close="editing = undefined" />
</template>

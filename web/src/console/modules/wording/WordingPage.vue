<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { get, remove } from '@/api/client'
import { confirmAction } from '@/console/composables/confirm'
import { toast } from '@/console/composables/toast'
import { useResource } from '@/console/composables/useResource'
import { useUrlState } from '@/console/composables/useUrlState'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import CheckField from '@/console/ui/CheckField.vue'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import EmptyState from '@/console/ui/EmptyState.vue'
import FilterBar from '@/console/ui/FilterBar.vue'
import FormField from '@/console/ui/FormField.vue'
import PageSection from '@/console/ui/PageSection.vue'
import { isLanguage, languageTag, type Language } from '@/i18n/languages'
import { useAccessStore } from '@/stores/access'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { findTexts, type PassengerText } from './findTexts'
import LanguageChoice from './LanguageChoice.vue'
import { allLanguages, languageOptions, offeredLanguages } from './offeredLanguages'
import RewordDialog from './RewordDialog.vue'
import TranslationList from './TranslationList.vue'

const pageSize = 25
const { t } = useI18n()
const access = useAccessStore()
const store = useSettingsStore()
const state = useUrlState({ language: '', q: '' })
const language = computed({
  get: (): Language => (isLanguage(state.language) ? state.language : offeredLanguages()[0]),
  set: (code) => (state.language = code),
})
const onlyReworded = ref(false)
const limit = ref(pageSize)
const editing = ref<{ language: Language; entry: PassengerText }>()

// The list keeps its language, because it stays on the page while another one loads.
const catalog = useResource(
  async (signal) => {
    const path = { language: language.value }
    return { ...path, ...(await get('/admin/texts/{language}', { path, signal })) }
  },
  { watch: language },
)
const found = computed(() => findTexts(catalog.data?.texts ?? [], state.q, store.settings?.modes ?? []).filter(({ text }) => text || !onlyReworded.value))
watch([language, onlyReworded, () => state.q], () => (limit.value = pageSize))

async function reset(code: Language, { key, original }: PassengerText): Promise<void> {
  const question = { heading: t('c.wording.reset'), text: t('c.wording.resetText', { text: original }), action: t('c.wording.reset') }
  if (!(await confirmAction({ ...question, run: () => remove('/admin/texts/{language}/{key}', { path: { language: code, key } }) }))) return
  toast(t('c.wording.wasReset'))
  await catalog.reload()
}
</script>

<template>
  <ConsolePage :description="t('c.wording.description')">
    <PageSection v-if="access.may('setLanguages')" :heading="t('c.wording.languages')"><LanguageChoice /></PageSection>
    <PageSection v-if="access.may('listTranslations')" :heading="t('c.wording.translations.title')"><TranslationList /></PageSection>
    <PageSection :heading="t('c.wording.texts')">
      <FilterBar class="mb-3">
        <UiSelect v-model="language" :label="t('c.wording.language')" :options="languageOptions(allLanguages)" />
        <FormField v-model="state.q" type="search" class="grow" :label="t('c.wording.search')" />
        <CheckField v-model="onlyReworded" class="col-span-2" :label="t('c.wording.onlyReworded')" />
      </FilterBar>
      <AsyncContent v-slot="{ data }" :of="catalog">
        <p role="status" class="text-sm text-muted">{{ t('c.wording.count', { shown: Math.min(limit, found.length), total: found.length }) }}</p>
        <EmptyState v-if="found.length === 0" />
        <ul v-else class="divide-y divide-line">
          <li v-for="entry in found.slice(0, limit)" :key="entry.key" :data-key="entry.key" class="grid items-start gap-x-4 gap-y-2 py-3 wrap-anywhere md:grid-cols-[1fr_1fr_12rem]">
            <div :id="`text-${entry.key}`">
              <code class="block text-xs text-muted">{{ entry.key }}</code>
              <p :lang="languageTag(data.language)">{{ entry.original }}</p>
            </div>
            <div v-if="entry.text">
              <p class="text-xs text-muted">{{ t('c.wording.own') }}</p>
              <p class="font-medium" :lang="languageTag(data.language)">{{ entry.text }}</p>
            </div>
            <div class="flex flex-wrap gap-2 md:col-start-3 md:justify-end">
              <UiButton v-if="entry.text && access.may('resetText')" variant="quiet" :aria-describedby="`text-${entry.key}`" @click="reset(data.language, entry)">{{ t('c.wording.reset') }}</UiButton>
              <UiButton v-if="access.may('rewordText')" :aria-describedby="`text-${entry.key}`" @click="editing = { language: data.language, entry }">{{ t('c.wording.reword') }}</UiButton>
            </div>
          </li>
        </ul>
        <UiButton v-if="found.length > limit" @click="limit += 4 * pageSize">{{ t('c.wording.showMore') }}</UiButton>
      </AsyncContent>
    </PageSection>
    <RewordDialog v-if="editing" v-bind="editing" @saved="catalog.reload" @close="editing = undefined" />
  </ConsolePage>
</template>

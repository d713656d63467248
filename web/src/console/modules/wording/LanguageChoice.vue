<script setup lang="ts">
// The form for the passengers' languages and their default. It saves itself, and needs the permission setLanguages.
import { watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { put } from '@/api/client'
import { toast } from '@/console/composables/toast'
import { useForm } from '@/console/composables/useForm'
import CheckField from '@/console/ui/CheckField.vue'
import { languages, languageTag, type Language } from '@/i18n/languages'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { allLanguages, languageOptions, offeredLanguages } from './offeredLanguages'

const { t } = useI18n()
const store = useSettingsStore()
const stored = (): { offered: Language[]; first: Language } => ({ offered: offeredLanguages(), first: offeredLanguages()[0] })

const form = useForm(stored(), {
  validate: ({ offered }) => ({ first: offered.length === 0 && t('c.wording.chooseOne') }),
  async submit({ offered, first }) {
    const saved = await put('/admin/languages', { body: { languages: [...new Set([first, ...offered])] } })
    // A follower would answer with the old list for a few seconds.
    store.settings &&= { ...store.settings, ...saved }
    toast(t('c.wording.languagesSaved'))
  },
})
watch(() => offeredLanguages().join(), () => form.reset(stored()))

function offer(language: Language, isOffered: boolean): void {
  const { values } = form
  values.offered = allLanguages.filter((each) => (each === language ? isOffered : values.offered.includes(each)))
  if (!values.offered.includes(values.first)) values.first = values.offered[0] ?? values.first
}
</script>

<template>
  <form class="space-y-3" novalidate @submit.prevent="form.submit">
    <fieldset>
      <legend class="text-sm font-medium">{{ t('c.wording.offered') }}</legend>
      <div class="flex flex-wrap gap-x-6">
        <CheckField
          v-for="each in allLanguages"
          :key="each"
          :model-value="form.values.offered.includes(each)"
          :label="languages[each].name"
          :lang="languageTag(each)"
          @update:model-value="offer(each, $event)"
        />
      </div>
      <p class="text-sm text-muted">{{ t('c.wording.machineTranslated') }}</p>
    </fieldset>
    <UiSelect v-model="form.values.first" class="max-w-sm" :label="t('c.wording.default')" :hint="t('c.wording.defaultHint')" :error="form.errors.first" :options="languageOptions(form.values.offered)" />
    <UiProblem :problem="form.problem" />
    <UiButton type="submit" variant="primary" :pending="form.pending">{{ t('c.wording.saveLanguages') }}</UiButton>
  </form>
</template>

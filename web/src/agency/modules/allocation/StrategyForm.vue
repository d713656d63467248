<script setup lang="ts">
import { ref, useId, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { toast } from '@/console/composables/toast'
import PageSection from '@/console/ui/PageSection.vue'
import StatusTag from '@/console/ui/StatusTag.vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { settingsApi, type Setting } from '../settings/api'
import SettingOrigin from '../settings/SettingOrigin.vue'
import { useSettingText } from '../settings/useSettingText'

const { setting, scope } = defineProps<{ setting: Setting; scope: string }>()
const emit = defineEmits<{ changed: [] }>()

const { t } = useI18n()
const id = useId()
const access = useAccessStore()
const text = useSettingText()

const chosen = ref(setting.value)
watch([() => setting.value, () => scope], () => (chosen.value = setting.value))

const { run: save, pending, problem } = useAsyncAction(async () => {
  await settingsApi.set(setting.key, scope, chosen.value)
  toast(t('a.allocation.saved', { name: text.value(setting, chosen.value) }))
  emit('changed')
})
</script>

<template>
  <PageSection :heading="$t('a.allocation.strategy')" :description="$t('a.allocation.strategyText')">
    <form class="space-y-3" @submit.prevent="save()">
      <fieldset :disabled="!access.may('setAgencySetting')" class="grid gap-3 md:grid-cols-3">
        <legend class="sr-only">{{ text.label(setting) }}</legend>
        <label v-for="choice in setting.choices" :key="choice" class="flex cursor-pointer gap-3 rounded-lg border border-line-strong p-3 has-checked:border-rail has-checked:bg-rail-soft">
          <input v-model="chosen" type="radio" :name="id" :value="choice" class="mt-0.5 size-5 shrink-0" />
          <span class="min-w-0 space-y-1">
            <span class="flex flex-wrap items-center gap-2 font-medium">
              {{ text.value(setting, choice) }}
              <StatusTag v-if="choice === setting.value">{{ $t('a.allocation.inUse') }}</StatusTag>
            </span>
            <span class="block text-sm">{{ $t(`a.allocation.strategies.${choice}.how`) }}</span>
            <span class="block text-sm text-muted">{{ $t(`a.allocation.strategies.${choice}.when`) }}</span>
          </span>
        </label>
      </fieldset>
      <UiProblem :problem="problem" />
      <UiButton v-if="chosen !== setting.value" type="submit" variant="primary" :pending="pending">{{ $t('c.ui.save') }}</UiButton>
      <SettingOrigin :setting="setting" :scope="scope" @changed="emit('changed')" />
    </form>
  </PageSection>
</template>

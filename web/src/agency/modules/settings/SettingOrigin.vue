<script setup lang="ts">
// Where a setting's value comes from, and the button that removes a value set in this scope.
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { toast } from '@/console/composables/toast'
import { useFormat } from '@/console/composables/useFormat'
import { useAccessStore } from '@/stores/access'
import UiProblem from '@/ui/UiProblem.vue'
import { everywhere, settingsApi, type Setting } from './api'
import { isCurrency } from './typedValue'
import { useSettingText } from './useSettingText'

const { setting, scope } = defineProps<{ setting: Setting; scope: string }>()
const emit = defineEmits<{ changed: [] }>()

const { t } = useI18n()
const access = useAccessStore()
const format = useFormat()
const text = useSettingText()

const { run: reset, problem } = useAsyncAction(async () => {
  await settingsApi.reset(setting.key, scope)
  toast(t('a.settings.wasReset', { name: text.label(setting) }))
  emit('changed')
})
</script>

<template>
  <div v-if="setting.from !== null" class="text-sm text-muted">
    <template v-if="setting.from === scope">
      <span v-if="setting.at && (setting.by || !isCurrency(setting))" class="me-2">{{ $t('a.settings.changedBy', { name: setting.by || '—', time: format.dateTime(setting.at) }) }}</span>
      <button v-if="access.may('clearAgencySetting') && !isCurrency(setting)" type="button" class="link min-h-6" @click="reset()">
        {{ $t(scope === everywhere ? 'a.settings.reset' : 'a.settings.inherit') }}<span class="sr-only">: {{ text.label(setting) }}</span>
      </button>
    </template>
    <template v-else>{{ setting.from === everywhere ? $t('a.settings.inheritedGlobal') : $t('a.settings.inherited', { scope: text.scope(setting.from ?? everywhere) }) }}</template>
    <UiProblem :problem="problem" class="mt-2" />
  </div>
</template>

<script setup lang="ts">
// One setting with its explanation and its own small form.
import { computed, useId, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { confirmAction } from '@/console/composables/confirm'
import { toast } from '@/console/composables/toast'
import { useForm } from '@/console/composables/useForm'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { loadLedgerCurrency } from '../../shared/ledgerMoney'
import { everywhere, settingsApi, type Setting } from './api'
import SettingOrigin from './SettingOrigin.vue'
import { editable, isAmount, isCurrency, isSwitch, typedValue } from './typedValue'
import { useSettingText } from './useSettingText'

const { setting, scope } = defineProps<{ setting: Setting; scope: string }>()
const emit = defineEmits<{ changed: [] }>()

const { t } = useI18n()
const id = useId()
const access = useAccessStore()
const text = useSettingText()

const stored = computed(() => editable(setting, setting.value))
const isGlobalOnly = computed(() => scope !== everywhere && !setting.for_parts)
const isEditable = computed(() => access.may('setAgencySetting') && !isGlobalOnly.value && (!isCurrency(setting) || access.may('changeFunds')))
const choices = computed(() => setting.choices ?? (isSwitch(setting) ? ['true', 'false'] : undefined))
const bounds = computed(() => setting.least && setting.most && { least: text.value(setting, setting.least), most: text.value(setting, setting.most) })

const form = useForm({ value: stored.value }, {
  validate: ({ value }) => ({
    value: typedValue(setting, value) === undefined && t(isAmount(setting) ? 'a.settings.invalidAmount' : 'a.settings.invalidNumber', { ...bounds.value }),
  }),
  async submit({ value }) {
    const saved = await settingsApi.set(setting.key, scope, typedValue(setting, value) ?? value)
    if (isCurrency(setting)) await loadLedgerCurrency()
    form.values.value = editable(saved, saved.value)
    toast(t('a.settings.saved', { name: text.label(setting) }))
    emit('changed')
  },
})
watch([stored, () => scope], () => form.reset({ value: stored.value }))

async function save(): Promise<void> {
  const codes = { from: setting.value, to: typedValue(setting, form.values.value) }
  const question = () => ({ heading: t('a.settings.restate.heading', codes), text: t('a.settings.restate.text', codes), action: t('a.settings.restate.action', codes), danger: true })
  if (!isCurrency(setting) || codes.to === codes.from || (await confirmAction(question()))) await form.submit()
}
</script>

<template>
  <form class="grid gap-x-8 gap-y-2 border-b border-line px-4 py-3 last:border-0 md:grid-cols-[1fr_20rem]" novalidate :data-setting="setting.key" @submit.prevent="save">
    <div class="min-w-0">
      <component :is="isEditable ? 'label' : 'p'" :for="isEditable ? id : undefined" class="block font-medium">{{ text.label(setting) }}</component>
      <div :id="`${id}-help`" class="text-sm text-muted">
        <p>{{ text.help(setting) }}</p>
        <p>
          {{ $t('a.settings.standard', { value: text.value(setting, setting.standard) }) }}
          <template v-if="bounds"> · {{ $t('a.settings.range', bounds) }}</template>
          <span class="max-sm:hidden"> · <code>{{ setting.key }}</code></span>
        </p>
      </div>
    </div>
    <div class="min-w-0 space-y-1">
      <div v-if="isEditable" class="flex items-center gap-2">
        <select v-if="choices" :id="id" v-model="form.values.value" :aria-describedby="`${id}-help`" class="control w-44!">
          <option v-for="choice in choices" :key="choice" :value="choice">{{ text.value(setting, choice) }}</option>
        </select>
        <template v-else>
          <input
            :id="id"
            v-model="form.values.value"
            :inputmode="isCurrency(setting) ? 'text' : isAmount(setting) ? 'decimal' : 'numeric'"
            autocomplete="off"
            :aria-describedby="`${id}-error ${id}-help`"
            :aria-invalid="Boolean(form.errors.value)"
            class="control w-28!"
          />
          <span class="min-w-14 text-muted">{{ text.unit(setting) }}</span>
        </template>
        <UiButton v-if="form.values.value !== stored" type="submit" variant="primary" :pending="form.pending">{{ $t('c.ui.save') }}</UiButton>
      </div>
      <p v-else class="font-medium">{{ text.value(setting, setting.value) }}</p>
      <p v-if="form.errors.value" :id="`${id}-error`" role="alert" class="text-sm text-danger">{{ form.errors.value }}</p>
      <UiProblem :problem="form.problem" />
      <p v-if="isGlobalOnly" class="text-sm text-muted">{{ $t('a.settings.globalOnly') }}</p>
      <SettingOrigin v-else :setting="setting" :scope="scope" @changed="emit('changed')" />
    </div>
  </form>
</template>

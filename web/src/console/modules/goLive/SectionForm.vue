<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { get, post, put, remove } from '@/api/client'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useProblemText } from '@/composables/useProblemText'
import { confirmAction } from '@/console/composables/confirm'
import FormField from '@/console/ui/FormField.vue'
import { useAccessStore } from '@/stores/access'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import type { Connections, Section } from './api'
import { isUnusedField, restoreCommand } from './offsite'
import RecoveryKeyField from './RecoveryKeyField.vue'
import SectionField from './SectionField.vue'
import { isOtherProvidersField } from './sms'
import { describeTestSales } from './testSales'

type Action = 'test' | 'save'
type Values = Record<string, string | undefined>

const { section } = defineProps<{ section: Section }>()
const emit = defineEmits<{ changed: [Connections] }>()

const { t, te } = useI18n()
const access = useAccessStore()
const problemText = useProblemText()
const form = useTemplateRef<HTMLFormElement>('form')
const advanced = useTemplateRef<HTMLDetailsElement>('advanced')
const path = { name: section.name }
const store = useSettingsStore()
const isProvider = section.fields.some(({ name }) => name === 'only_refunds')

function storedValues(): Values {
  if (section.name === 'site' && !section.stored) return { address: location.origin }
  if (section.name === 'sandbox' && !section.stored) return { enabled: String(section.active) }
  const stored = Object.fromEntries(section.fields.map(({ name, secret, value }) => [name, secret ? undefined : value]))
  // Only a suggestion: as a default of the server, it would make existing schedules keep more.
  return section.name === 'backups' && !section.stored ? { ...stored, weeks_kept: '4', months_kept: '6' } : stored
}

const values = ref(storedValues())
const sendTo = ref('')
const attempted = ref<Action>()
const succeeded = ref(false)

const isEditable = computed(() => !section.overridden_by && !section.warnings.some((each) => each === 'provider_connected' || each === 'site_required'))
const isUnused = (name: string): boolean => (section.name === 'sms' ? isOtherProvidersField(name, values.value['provider']) : section.name === 'offsite' && isUnusedField(name, values.value))
const usedFields = computed(() => section.fields.filter(({ name }) => !isUnused(name)))
const mainFields = computed(() => usedFields.value.filter((each) => !each.advanced && (section.stored || each.name !== 'only_refunds')))
const advancedFields = computed(() => usedFields.value.filter((each) => each.advanced))
// The recovery key's file names the place, so a new place needs a new file.
const isMoved = computed(() => section.name === 'offsite' && section.stored && restoreCommand(values.value, '') !== restoreCommand(storedValues(), ''))
const emptyFields = computed(() => section.fields.filter(({ name, required, secret, is_set }) => required && !(secret && is_set && !isMoved.value) && !values.value[name]?.trim()).map(({ name }) => name))

async function showChange(next: Connections): Promise<void> {
  emit('changed', next)
  await nextTick()
  values.value = storedValues()
}

const { run, pending, problem } = useAsyncAction(async (action: Action) => {
  const entered = Object.fromEntries(Object.entries(values.value).filter((entry): entry is [string, string] => entry[1] !== undefined))
  const body = { values: entered, send_to: sendTo.value.trim() || undefined }
  if (action === 'test') await post('/admin/connections/{name}/test', { path, body })
  else await showChange(await put('/admin/connections/{name}', { path, body }))
  succeeded.value = true
})
const reason = computed(() => problem.value?.details?.['reason'] as string | undefined)

function errorAt(name: string): string | undefined {
  if (attempted.value && emptyFields.value.includes(name)) return t('c.ui.required')
  if (problem.value?.field !== name) return undefined
  if (problem.value.code === 'secret_required') return t('c.goLive.enterAgain')
  if (section.name === 'sms' && name.endsWith('_template')) return t('c.ui.required')
  if (section.name === 'sms' && name !== 'address') return t(name === 'send_to' ? 'c.goLive.invalid.sms_send_to' : 'c.goLive.checkField')
  const key = `c.goLive.invalid.${section.fields.some((each) => each.name === name && each.type === 'url') ? 'url' : name}`
  return t(te(key) ? key : 'c.goLive.checkField')
}

// What leaving test mode through this section would end; empty if nothing.
async function testSalesAtStake(): Promise<string> {
  if (!store.settings?.test_mode || !(isProvider || (section.name === 'sandbox' && values.value['enabled'] !== 'true'))) return ''
  const sales = await get('/admin/test-sales').catch(() => undefined)
  if (sales?.order_count === 0) return ''
  return t('c.goLive.testSales.ending', { sales: sales ? describeTestSales(sales) : t('c.goLive.testSales.all') })
}

async function confirmGoingLive(): Promise<boolean> {
  const ending = await testSalesAtStake()
  const text = isProvider ? `${t('c.goLive.testSales.ifLiveKeys')} ${ending}` : ending
  return !ending || confirmAction({ heading: t('c.goLive.testSales.goLiveHeading'), text, action: t('c.goLive.testSales.goLive') })
}

async function submit(action: Action): Promise<void> {
  if (pending.value) return
  attempted.value = action
  succeeded.value = false
  if (emptyFields.value.length === 0 && (action === 'test' || await confirmGoingLive())) await run(action)
  await nextTick()
  const wrong = form.value?.querySelector<HTMLElement>('[aria-invalid=true]')
  if (wrong && advanced.value?.contains(wrong)) advanced.value.open = true
  wrong?.focus()
}

async function removeSection(): Promise<void> {
  const ending = await testSalesAtStake()
  await confirmAction({
    heading: t('c.goLive.removeHeading', { name: t(`c.goLive.sections.${section.name}.title`) }),
    text: t(section.overridden_by ? 'c.goLive.removeUnused' : isProvider ? 'c.goLive.removeProvider' : `c.goLive.sections.${section.name}.remove`) + (ending ? ` ${t('c.goLive.testSales.ifLastProvider')} ${ending}` : ''),
    action: t('c.goLive.remove'),
    danger: true,
    async run() {
      await showChange(await remove('/admin/connections/{name}', { path }))
      attempted.value = problem.value = undefined
    },
  })
}

watch(values, () => (succeeded.value = false), { deep: true, flush: 'sync' })
// Saving a provider also changes the sandbox's section.
watch(() => JSON.stringify(section.fields), () => (values.value = storedValues()))
</script>

<template>
  <form v-if="isEditable || (section.stored && section.name !== 'sandbox')" ref="form" class="space-y-4" novalidate @submit.prevent="submit('save')">
    <template v-if="isEditable">
      <div class="grid gap-4 sm:grid-cols-2">
        <template v-for="field in mainFields" :key="field.name">
          <RecoveryKeyField v-if="field.name === 'recovery_key'" v-model="values[field.name]" :field="field" :values="values" :is-moved="isMoved" :is-saving="pending && attempted === 'save'" :error="errorAt(field.name)" />
          <SectionField v-else v-model="values[field.name]" :section="section.name" :field="field" :error="errorAt(field.name)" />
        </template>
        <FormField v-if="section.name === 'mail'" v-model="sendTo" type="email" :label="t('c.goLive.sendTo')" :error="errorAt('send_to')" />
        <FormField v-if="section.name === 'sms'" v-model="sendTo" type="tel" :label="t('c.goLive.sendSmsTo')" :error="errorAt('send_to')" />
      </div>
      <details v-if="advancedFields.length" ref="advanced">
        <summary class="w-fit cursor-pointer py-1 font-medium">{{ t('c.goLive.advanced') }}</summary>
        <div class="mt-2 grid gap-4 sm:grid-cols-2">
          <SectionField v-for="field in advancedFields" :key="field.name" v-model="values[field.name]" :section="section.name" :field="field" :error="errorAt(field.name)" />
        </div>
      </details>
    </template>
    <UiNotice v-if="problem" tone="danger">
      {{ problemText(problem) }}
      <p v-if="reason" class="mt-1 font-mono text-sm wrap-anywhere">{{ reason }}</p>
    </UiNotice>
    <UiNotice v-else-if="succeeded" tone="good">{{ t(attempted === 'test' ? 'c.goLive.passed' : 'c.goLive.saved') }}</UiNotice>
    <div class="flex flex-wrap gap-2">
      <UiButton v-if="isEditable && access.may('saveConnection')" type="submit" variant="primary" :pending="pending && attempted === 'save'">{{ t('c.ui.save') }}</UiButton>
      <template v-if="section.name !== 'sandbox'">
        <UiButton v-if="isEditable && access.may('testConnection')" :pending="pending && attempted === 'test'" @click="submit('test')">{{ t('c.goLive.test') }}</UiButton>
        <UiButton v-if="section.stored && access.may('removeConnection')" variant="danger" class="ms-auto" @click="removeSection">{{ t('c.goLive.remove') }}</UiButton>
      </template>
    </div>
  </form>
</template>

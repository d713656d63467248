<script setup lang="ts">
// All settings in one form. Saving sends those that were changed, and puts them in force.
import { computed, onMounted, reactive, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { confirmAction } from '@/console/composables/confirm'
import { toast } from '@/console/composables/toast'
import PageSection from '@/console/ui/PageSection.vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { hasCode } from '../catalog/refusals'
import { useWorkingDraft } from '../catalog/workingDraft'
import TextInput from '../pricing/form/TextInput.vue'
import { copyOf, provideForm } from '../pricing/form/nestedForm'
import { useLeaveWarning } from '../pricing/useLeaveWarning'
import SettingField from './SettingField.vue'
import { settingsApi, type Setting, type Settings, type SettingValue } from './api'

const props = defineProps<{ stored: Settings; reload: () => Promise<void> }>()

const { t } = useI18n()
const access = useAccessStore()
const draft = useWorkingDraft()
const values = reactive<Record<string, SettingValue | undefined>>({})
const comment = ref<string>()
const wasOutdated = ref(false)
// Counts the resets, which also clear text that is no value.
const resets = ref(0)

const groups = computed(() => [...new Set(props.stored.settings.map(({ group }) => group))])
const differs = (setting: Setting) => JSON.stringify(values[setting.name] ?? setting.default) !== JSON.stringify(setting.value)
const changed = computed(() => props.stored.settings.filter(differs))
const mayChange = computed(() => access.may('changeOperatorSettings'))

function reset() {
  for (const { name, value } of props.stored.settings) values[name] = copyOf(value)
  comment.value = undefined
  wasOutdated.value = false
  ++resets.value
}
reset()

// A link may name a setting.
onMounted(() => document.getElementById(location.hash.slice(1))?.scrollIntoView())

// Takes over what others have changed, and keeps what is being typed.
watch(
  () => props.stored,
  (now, before) => {
    const typed = new Set(before.settings.filter(differs).map(({ name }) => name))
    for (const { name, value } of now.settings) if (!typed.has(name)) values[name] = copyOf(value)
  },
)

// A new zone moves departures, and their passengers are notified.
async function isConfirmed(changes: Record<string, SettingValue>) {
  if (!('zone' in changes)) return true
  const { departures } = (await settingsApi.change(props.stored.etag, { values: changes, dry_run: true })).impact
  return departures === 0 || confirmAction({ heading: t('c.settings.confirmZone'), text: t('c.settings.confirmZoneText', { count: departures }), action: t('c.settings.save'), danger: true })
}

const form = provideForm(async () => {
  const changes = Object.fromEntries(changed.value.map(({ name }) => [name, values[name] ?? null]))
  wasOutdated.value = false
  try {
    if (!(await isConfirmed(changes))) return
    await settingsApi.change(props.stored.etag, { values: changes, comment: comment.value })
  } catch (error) {
    if (!hasCode(error, 'precondition_failed')) throw error
    wasOutdated.value = true
    return props.reload()
  }
  await Promise.all([props.reload(), draft.noteNewVersion()])
  reset()
  toast(t('c.settings.saved'))
})

useLeaveWarning(() => changed.value.length > 0)
</script>

<template>
  <form class="space-y-4" novalidate @submit.prevent="form.submit">
    <fieldset :key="resets" :disabled="!mayChange" class="min-w-0 space-y-4">
      <PageSection v-for="group in groups" :key="group" :heading="$t(`c.settings.group.${group}`)">
        <div class="divide-y divide-line">
          <SettingField v-for="setting in stored.settings.filter((each) => each.group === group)" :key="setting.name" v-model="values[setting.name]" :setting="setting" :values="values" />
        </div>
      </PageSection>
    </fieldset>
    <div v-if="mayChange" class="card space-y-2 px-4 py-2" :class="{ 'sticky bottom-2 shadow-lg': changed.length }">
      <UiNotice v-if="wasOutdated" tone="danger">{{ $t('c.settings.outdated') }}</UiNotice>
      <UiProblem :problem="form.problem" />
      <div class="flex flex-wrap items-end justify-end gap-x-3 gap-y-2">
        <TextInput v-model="comment" class="min-w-48 flex-1" path="comment" :label="$t('c.settings.comment')" />
        <p role="status" class="py-2.5 text-muted">{{ $t('c.settings.changedCount', { count: changed.length }, changed.length) }}</p>
        <UiButton v-if="changed.length" @click="reset">{{ $t('c.settings.discard') }}</UiButton>
        <UiButton type="submit" variant="primary" :pending="form.pending" :disabled="!changed.length">{{ $t('c.settings.save') }}</UiButton>
      </div>
    </div>
  </form>
</template>

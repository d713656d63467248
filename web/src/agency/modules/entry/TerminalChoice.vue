<script setup lang="ts">
// The office and the terminals that do a task.
import { computed, watchEffect } from 'vue'
import { useI18n } from 'vue-i18n'
import { allowedTypes } from '@/agency/shared/tasks'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import type { OwnOffice } from './api'
import { namesTerminals, workingOffice, type Draft, type TerminalMode } from './draft'
import type { DraftErrors } from './draftErrors'
import TerminalList from './TerminalList.vue'
import { useOwnTerminals } from './useOwnTerminals'

const { offices } = defineProps<{ offices: OwnOffice[]; errors: DraftErrors }>()
const draft = defineModel<Draft>({ required: true })
const { t } = useI18n()
const terminals = useOwnTerminals()

const officeOptions = computed(() => [
  { value: '', text: t('a.entry.terminals.anyOffice') },
  ...offices.filter(({ kind }) => kind === draft.value.kind).map(({ office, name }) => ({ value: office, text: `${office} ${name}` })),
])
const suitable = computed(() => {
  const wanted = workingOffice(draft.value)
  return (terminals.data ?? []).filter(({ office, office_kind: kind, types }) => kind === draft.value.kind && (!wanted || office === wanted) && allowedTypes(types).includes(draft.value.type))
})
const groups = computed(() => [...new Set(suitable.value.map(({ group }) => group))].filter(Boolean).sort())
const modes = computed(() =>
  (['auto', 'one', 'any', 'all', 'group'] satisfies TerminalMode[])
    .filter((mode) => mode !== 'group' || groups.value.length > 0 || draft.value.mode === mode)
    .map((value) => ({ value, text: t(`a.entry.terminals.modes.${value}`) })),
)
const candidates = computed(() => {
  const { mode, group, terminals: chosen } = draft.value
  return suitable.value.filter((each) => mode === 'auto' || (mode === 'group' ? each.group === group : chosen.includes(each.terminal_id)))
})
const ready = computed(() => candidates.value.filter(({ online, mode }) => online && mode === 'active').length)

// A terminal that the list does not show must not stay chosen.
watchEffect(() => {
  const { mode, terminals: chosen } = draft.value
  const kept = chosen.filter((id) => suitable.value.some((each) => each.terminal_id === id)).slice(0, mode === 'one' ? 1 : undefined)
  if (terminals.data && kept.length < chosen.length) draft.value.terminals = kept
})
</script>

<template>
  <div class="space-y-3">
    <div class="grid gap-3 @md:grid-cols-3">
      <UiSelect v-if="draft.type !== 'authorize_pnr' && (officeOptions.length > 2 || draft.office)" v-model="draft.office" :label="t('a.ui.office')" :options="officeOptions" />
      <UiSelect
        v-model="draft.mode"
        :label="t('a.ui.terminal')"
        :options="modes"
        :hint="candidates.length ? t('a.entry.terminals.ready', { ready, all: candidates.length }) : undefined"
      />
      <UiSelect v-if="draft.mode === 'group'" v-model="draft.group" :label="t('a.entry.terminals.group')" :options="groups.map((value) => ({ value, text: value }))" :error="errors['group']" />
    </div>
    <UiProblem :problem="terminals.problem" :retry="terminals.reload" />
    <TerminalList v-if="namesTerminals(draft.mode)" v-model="draft.terminals" :terminals="suitable" :multiple="draft.mode !== 'one'" :error="errors['terminals']" />
    <UiNotice v-if="terminals.data && ready === 0 && (candidates.length > 0 || draft.mode === 'auto')" tone="warn">{{ t('a.entry.terminals.noneReady') }}</UiNotice>
  </div>
</template>

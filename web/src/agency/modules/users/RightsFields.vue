<script setup lang="ts">
// The fields for a member's scope, operations and offices.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useResource } from '@/console/composables/useResource'
import { useAccessStore } from '@/stores/access'
import UiProblem from '@/ui/UiProblem.vue'
import BranchSelect from '../../shared/BranchSelect.vue'
import { impliedTypes, taskTypes, type TaskType } from '../../shared/tasks'
import { listLentOffices, listOffices } from '../offices/api'
import ChoiceList from './ChoiceList.vue'

defineProps<{ errors: { scope?: string; types?: string; offices?: string } }>()
const scope = defineModel<string>('scope', { required: true })
const types = defineModel<TaskType[]>('types', { required: true })
const offices = defineModel<string[]>('offices', { required: true })

const { t } = useI18n()
const access = useAccessStore()
const mayGrantOffices = access.may('listOffices') && access.may('grantOffice')
const known = useResource(async (signal) => {
  if (!mayGrantOffices) return []
  const managed = await listOffices(signal)
  return [...managed, ...(await listLentOffices(managed, signal))]
})
const typeOptions = computed(() => taskTypes.map((value) => ({ value, text: t(`a.ui.types.${value}`) })))
const officeOptions = computed(() => (known.data ?? []).map(({ office, name }) => ({ value: office, text: `${office} ${name}` })))
</script>

<template>
  <BranchSelect v-model="scope" :label="t('a.users.scope')" :hint="t('a.users.scopeHint')" :error="errors.scope" />
  <ChoiceList v-model="types" :legend="t('a.users.operations')" :options="typeOptions" :implied="impliedTypes(types)" :error="errors.types" />
  <ChoiceList v-if="mayGrantOffices" v-model="offices" :legend="t('a.users.offices')" :options="officeOptions" :error="errors.offices">
    <UiProblem :problem="known.problem" :retry="known.reload" />
    <p v-if="known.data && !offices.length" class="text-sm text-muted">{{ t(known.data.length ? 'a.users.officeNeeded' : 'a.users.noOfficeYet') }}</p>
  </ChoiceList>
</template>

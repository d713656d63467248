<script setup lang="ts">
// Adds a branch, or renames `branch`.
import { useI18n } from 'vue-i18n'
import { put } from '@/api/client'
import { useForm } from '@/console/composables/useForm'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import { parentOf, useBranches, type Branch } from '../../shared/branches'
import BranchSelect from '../../shared/BranchSelect.vue'
import { cleanScope, isScope } from '../users/typedText'

const { branch } = defineProps<{ branch?: Branch }>()
const emit = defineEmits<{ close: [] }>()

const { t } = useI18n()
const branches = useBranches()
const taken = branches.managed.map(({ scope }) => scope)
const freeCode = `b${1 + Math.max(0, ...taken.map((scope) => Number(/\/b(\d{1,6})$/.exec(scope)?.[1] ?? 0)))}`

function codeError(parent: string, code: string): string | false {
  const own = cleanScope(code)
  if (own === '/' || parentOf(own) !== '/' || !isScope(own)) return t('a.branches.codeInvalid')
  return taken.includes(cleanScope(parent + own)) && t('a.branches.codeTaken')
}

const form = useForm({ name: branch?.name ?? '', parent: taken[0] ?? '/', code: freeCode }, {
  validate: ({ name, parent, code }) => (branch ? {} : {
    name: !name.trim() && t('c.ui.required'),
    parent: !isScope(cleanScope(`${parent}/${freeCode}`)) && t('a.branches.tooDeep'),
    code: codeError(parent, code),
  }),
  async submit({ name, parent, code }) {
    await put('/admin/agency/branches', { body: { scope: branch?.scope ?? cleanScope(`${parent}/${code}`), name: name.trim() }, isNew: !branch })
    await branches.resource.reload()
    emit('close')
  },
})
</script>

<template>
  <FormDialog :heading="t(branch ? 'a.branches.rename' : 'a.branches.add')" :action="t('c.ui.save')" :pending="form.pending" :problem="form.problem" @submit="form.submit()" @close="emit('close')">
    <FormField v-model="form.values.name" :label="t('a.branches.name')" :hint="branch && t('a.branches.renameHint')" :error="form.errors.name" maxlength="64" autocomplete="off" autofocus />
    <template v-if="!branch">
      <BranchSelect v-model="form.values.parent" :label="t('a.branches.parent')" :error="form.errors.parent" />
      <FormField v-model="form.values.code" :label="t('a.branches.code')" :hint="t('a.branches.codeHint')" :error="form.errors.code" maxlength="32" autocomplete="off" autocapitalize="off" />
    </template>
  </FormDialog>
</template>

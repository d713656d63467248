<script setup lang="ts">
// The form of a custom role: `role` to change one, `copyOf` to start from another's permissions.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAccessStore } from '@/stores/access'
import { useForm } from '../../composables/useForm'
import FormDialog from '../../ui/FormDialog.vue'
import FormField from '../../ui/FormField.vue'
import { accessApi, type Permission, type PermissionGroup, type Role } from './api'
import { cleanId, idError, roleTitle } from './names'
import PermissionPicker from './PermissionPicker.vue'

const { role, copyOf, roles, permissions } = defineProps<{ role?: Role; copyOf?: Role; roles: readonly Role[]; permissions: readonly Permission[]; groups?: readonly PermissionGroup[] }>()
const emit = defineEmits<{ done: []; close: [] }>()

const { t } = useI18n()
const access = useAccessStore()

const initial = { name: role?.name ?? '', title: role ? roleTitle(role) : '', permissions: [...(role?.permissions ?? copyOf?.permissions.filter(access.may) ?? [])] }
const form = useForm(initial, {
  validate: ({ name, title }) => ({ name: !role && idError(name, 2, roles.map((each) => each.name)), title: !title.trim() && t('c.ui.required') }),
  async submit(values) {
    await accessApi.saveRole(cleanId(values.name), values.title.trim(), values.permissions, !role)
    emit('done')
  },
})

// Users can hand out only the permissions that they have.
const offered = computed(() => permissions.filter(({ name }) => access.may(name) || role?.permissions.includes(name)))
</script>

<template>
  <FormDialog
    :heading="role ? roleTitle(role) : t('c.access.roles.add')"
    :action="t('c.ui.save')"
    :pending="form.pending"
    :problem="form.problem"
    wide
    @submit="form.submit()"
    @close="emit('close')"
  >
    <div class="grid gap-4 sm:grid-cols-2">
      <FormField v-model="form.values.title" :label="t('c.access.roles.name')" :error="form.errors.title" maxlength="64" autocomplete="off" autofocus />
      <FormField
        v-model="form.values.name"
        :label="t('c.access.roles.id')"
        :hint="t('c.access.idHint', { least: 2 })"
        :error="form.errors.name"
        :disabled="role !== undefined"
        autocomplete="off"
        autocapitalize="off"
      />
    </div>
    <PermissionPicker v-model="form.values.permissions" :permissions="offered" :groups="groups" :error="form.errors.permissions" />
  </FormDialog>
</template>

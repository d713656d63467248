<script setup lang="ts">
// The form of a custom role: `role` to change one, `copyOf` to start from another's permissions.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAccessStore } from '@/stores/access'
import { useForm } from '../../composables/useForm'
import FormDialog from '../../ui/FormDialog.vue'
import FormField from '../../ui/FormField.vue'
import { accessApi, type Permission, type Role } from './api'
import { cleanId, idError, permissionTitle, roleTitle } from './names'

const { role, copyOf, roles, permissions } = defineProps<{ role?: Role; copyOf?: Role; roles: readonly Role[]; permissions: readonly Permission[] }>()
const emit = defineEmits<{ done: []; close: [] }>()

const { t } = useI18n()
const access = useAccessStore()
const filter = ref('')

const initial = { name: role?.name ?? '', title: role ? roleTitle(role) : '', permissions: [...(role?.permissions ?? copyOf?.permissions.filter(access.may) ?? [])] }
const form = useForm(initial, {
  validate: ({ name, title }) => ({ name: !role && idError(name, 2, roles.map((each) => each.name)), title: !title.trim() && t('c.ui.required') }),
  async submit(values) {
    await accessApi.saveRole(cleanId(values.name), values.title.trim(), values.permissions)
    emit('done')
  },
})

// Users can hand out only the permissions that they have.
const offered = computed(() => {
  const wanted = filter.value.normalize('NFKC').trim().toLowerCase()
  return permissions
    .filter(({ name }) => access.may(name) || role?.permissions.includes(name))
    .filter((each) => `${permissionTitle(each)} ${each.name}`.toLowerCase().includes(wanted))
})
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
    <FormField
      v-model="filter"
      :label="t('c.access.roles.filter')"
      :hint="t('c.access.roles.selected', { count: form.values.permissions.length })"
      :error="form.errors.permissions"
      type="search"
      @keydown.enter.prevent
    />
    <fieldset class="h-72 min-w-0 overflow-y-auto rounded-lg border border-line px-3 py-1" :aria-label="t('c.access.roles.permissions')">
      <div class="grid gap-x-6 sm:grid-cols-2">
        <label v-for="each in offered" :key="each.name" class="flex cursor-pointer items-start gap-2 py-1.5">
          <input v-model="form.values.permissions" type="checkbox" :value="each.name" class="mt-0.5 size-5 shrink-0" />
          {{ permissionTitle(each) }}
        </label>
      </div>
      <p v-if="!offered.length" class="py-2 text-muted">{{ t('c.access.roles.noMatch') }}</p>
    </fieldset>
  </FormDialog>
</template>

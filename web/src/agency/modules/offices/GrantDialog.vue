<script setup lang="ts">
// Grants an office to users, or changes the end of the `grants` that are given.
import { useI18n } from 'vue-i18n'
import { serverNow } from '@/api/clock'
import { toast } from '@/console/composables/toast'
import { useForm } from '@/console/composables/useForm'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import { useSettingsStore } from '@/stores/settings'
import { putGrant, type Grant, type GrantTerms } from './api'
import { dayOf, endOfDay, forEachUser, termsOf } from './grants'
import UserPicker from './UserPicker.vue'

const props = defineProps<{ office: string; grants: Grant[]; granted: string[]; isLent: boolean; reload: () => Promise<void> }>()
const emit = defineEmits<{ close: [] }>()

const { t } = useI18n()
const zone = useSettingsStore().settings?.zone
const today = dayOf(serverNow(), zone)

const isNew = props.grants.length === 0
const [first] = props.grants
// Several grants keep their own remarks.
const hasRemark = props.grants.length <= 1

function termsFor(user: string, until: string, remark: string): GrantTerms {
  const before = props.grants.find((each) => each.user === user)
  return { ...(before && termsOf(before)), until: endOfDay(until, zone), ...(hasRemark && { remark: remark.trim() || undefined }) }
}

const form = useForm(
  { users: props.grants.map(({ user }) => user), until: first?.until ? dayOf(first.until, zone) : '', remark: first?.remark ?? '' },
  {
    validate: ({ users, until }) => ({ users: users.length === 0 && t('a.offices.grants.noUsers'), until: until !== '' && until < today && t('a.offices.grants.past') }),
    async submit({ users, until, remark }) {
      await forEachUser(users, (user) => putGrant(props.office, user, termsFor(user, until, remark))).finally(props.reload)
      toast(t('c.ui.saved'))
      emit('close')
    },
  },
)
</script>

<template>
  <FormDialog :heading="$t(isNew ? 'a.offices.grants.addHeading' : 'a.offices.grants.extend', { office })" :action="$t('c.ui.save')" :pending="form.pending" :problem="form.problem" @submit="form.submit" @close="emit('close')">
    <UserPicker v-if="isNew" v-model="form.values.users" :except="granted" :error="form.errors.users" />
    <p v-else class="wrap-anywhere">{{ form.values.users.join(', ') }}</p>
    <FormField v-model="form.values.until" :label="$t('a.offices.grants.lastDay')" :hint="$t(isLent ? 'a.offices.grants.lentLastDayHint' : 'a.offices.grants.lastDayHint')" :error="form.errors.until" type="date" :min="today" max="9999-12-31" />
    <FormField v-if="hasRemark" v-model="form.values.remark" :label="$t('a.offices.grants.remark')" :error="form.errors.remark" autocomplete="off" />
  </FormDialog>
</template>

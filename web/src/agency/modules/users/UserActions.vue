<script setup lang="ts">
// The menu that resets a user's password, and disables, enables or deletes them.
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { confirmAction } from '@/console/composables/confirm'
import { toast } from '@/console/composables/toast'
import { useFormat } from '@/console/composables/useFormat'
import ActionMenu from '@/console/ui/ActionMenu.vue'
import { useAccessStore } from '@/stores/access'
import { deleteMember, resetMemberPassword, setMemberStatus, type MemberDetail, type PasswordReset } from './api'
import LinkDialog from './LinkDialog.vue'
import { statusOf } from './rights'

const { member } = defineProps<{ member: MemberDetail }>()
const emit = defineEmits<{ changed: [] }>()

const { t } = useI18n()
const router = useRouter()
const access = useAccessStore()
const format = useFormat()
const reset = shallowRef<PasswordReset>()

// `kind` names a group of messages.
function confirm(kind: string, run: () => Promise<unknown>, text = 'text'): Promise<boolean> {
  const message = (key: string): string => t(`a.users.${kind}.${key}`, { name: member.user })
  return confirmAction({ heading: message('heading'), text: message(text), action: message('action'), danger: kind !== 'enable', run })
}

async function resetPassword(): Promise<void> {
  let issued: PasswordReset | undefined
  await confirm('reset', async () => (issued = await resetMemberPassword(member.user)))
  reset.value = issued
}

async function setStatus(kind: 'enable' | 'disable'): Promise<void> {
  const text = kind === 'disable' && !member.controls_account ? 'membershipText' : 'text'
  if (!(await confirm(kind, () => setMemberStatus(member.user, kind === 'enable' ? 'active' : 'disabled'), text))) return
  toast(t(`a.users.${kind}.done`))
  emit('changed')
}

async function remove(kind: 'delete' | 'reject'): Promise<void> {
  if (!(await confirm(kind, () => deleteMember(member.user), kind === 'delete' && !member.managed ? 'membershipText' : 'text'))) return
  toast(t(`a.users.${kind}.done`))
  await router.replace('/users')
}

const actions = computed(() => {
  const status = statusOf(member)
  const toggle = status === 'disabled' ? 'enable' : 'disable'
  const removal = status === 'waiting' && !member.managed ? 'reject' : 'delete'
  return [
    access.may('resetMemberPassword') && member.controls_account && { text: t('a.users.reset.action'), run: resetPassword },
    access.may('setMemberStatus') && { text: t(`a.users.${toggle}.action`), run: () => setStatus(toggle) },
    access.may('deleteMember') && { text: t(`a.users.${removal}.action`), run: () => remove(removal), danger: true },
  ]
})
</script>

<template>
  <ActionMenu v-if="member.within_reach" :label="t('a.users.more')" :actions="actions" />
  <LinkDialog
    v-if="reset"
    :heading="t('a.users.reset.linkHeading')"
    :text="t('a.users.reset.linkText', { name: member.user, time: format.dateTime(reset.expires_at) })"
    :path="`/recover#${reset.token}`"
    @close="reset = undefined"
  />
</template>

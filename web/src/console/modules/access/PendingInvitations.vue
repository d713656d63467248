<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useAccessStore } from '@/stores/access'
import UiProblem from '@/ui/UiProblem.vue'
import { confirmAction } from '../../composables/confirm'
import { useFormat } from '../../composables/useFormat'
import ActionMenu from '../../ui/ActionMenu.vue'
import type { Column } from '../../ui/column'
import DataTable from '../../ui/DataTable.vue'
import PageSection from '../../ui/PageSection.vue'
import StatusTag from '../../ui/StatusTag.vue'
import { accessApi, type Invitation, type IssuedInvitation } from './api'
import { invitedRole } from './names'

const { sendsEmail } = defineProps<{ invitations: Invitation[]; sendsEmail: boolean }>()
const emit = defineEmits<{ changed: [issued?: IssuedInvitation] }>()

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()

const columns = computed<Column<Invitation>[]>(() => [
  { id: 'email', header: t('c.access.invitations.email') },
  { id: 'role', header: t('c.access.staff.role'), text: invitedRole },
  { id: 'invited_by', header: t('c.access.invitations.inviter'), secondary: true },
  { id: 'expires_at', header: t('c.access.invitations.expires'), text: ({ expires_at }) => format.dateTime(expires_at), secondary: true },
  ...(access.may('resendInvitation') || access.may('revokeInvitation') ? [{ id: 'actions', header: t('c.ui.actions'), numeric: true }] : []),
])

const { run: resend, problem } = useAsyncAction(async ({ invitation_id }: Invitation, asLink: boolean) => {
  emit('changed', await accessApi.resendInvitation(invitation_id, asLink))
})

async function revoke({ invitation_id, email }: Invitation): Promise<void> {
  const action = t('c.access.invitations.revoke')
  const text = t('c.access.invitations.revokeText', { email })
  if (await confirmAction({ heading: action, text, action, danger: true, run: () => accessApi.revokeInvitation(invitation_id) })) emit('changed')
}
const actionsOf = (row: Invitation) => [
  sendsEmail && access.may('resendInvitation') && { text: t('c.access.invitations.resend'), run: () => resend(row, false) },
  access.may('resendInvitation') && { text: t('c.access.invitations.newLink'), run: () => resend(row, true) },
  access.may('revokeInvitation') && { text: t('c.access.invitations.revoke'), run: () => revoke(row), danger: true },
]
</script>

<template>
  <UiProblem :problem="problem" />
  <PageSection :heading="t('c.access.invitations.title')" flush>
    <DataTable :label="t('c.access.invitations.title')" :columns="columns" :rows="invitations" :row-key="(row) => row.invitation_id">
      <template #email="{ row }">
        <span class="me-2 wrap-anywhere">{{ row.email }}</span>
        <StatusTag v-if="row.expired" tone="danger">{{ t('c.access.invitations.expired') }}</StatusTag>
      </template>
      <template #actions="{ row }"><ActionMenu compact :label="`${t('c.ui.actions')}: ${row.email}`" :actions="actionsOf(row)" /></template>
    </DataTable>
  </PageSection>
</template>

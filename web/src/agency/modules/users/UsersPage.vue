<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { toast } from '@/console/composables/toast'
import { useFormat } from '@/console/composables/useFormat'
import { useList } from '@/console/composables/useList'
import { useUrlState } from '@/console/composables/useUrlState'
import type { Column } from '@/console/ui/column'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import DataTable from '@/console/ui/DataTable.vue'
import FilterBar from '@/console/ui/FilterBar.vue'
import FormField from '@/console/ui/FormField.vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useBranches } from '../../shared/branches'
import { useLive } from '../../shared/live'
import { ledgerAmount } from '../../shared/ledgerMoney'
import AddUserDialog from './AddUserDialog.vue'
import { listMembers, type Member } from './api'
import LinkDialog from './LinkDialog.vue'
import MemberStatusTag from './MemberStatusTag.vue'
import { useOwnScope } from './useOwnScope'
import { useRoleText } from './useRoleText'

const { t } = useI18n()
const branches = useBranches()
const router = useRouter()
const access = useAccessStore()
const format = useFormat()
const roleText = useRoleText()
const ownScope = useOwnScope()
const url = useUrlState({ add: '' })
const isInviting = ref(false)

const list = useList({
  filters: { q: '', status: '', role: '' },
  async load({ q, status, role, cursor }, signal) {
    const page = await listMembers({ q: q.normalize('NFKC'), status, role, before: cursor, limit: 50 }, signal)
    return { ...page, rows: page.members }
  },
})
useLive(['money'], list.reload, 5_000)

const columns = computed<Column<Member>[]>(() => [
  { id: 'user', header: t('account.username') },
  ...(access.may('putMember') ? (['name', 'company'] as const).map((id) => ({ id, header: t(`a.users.contact.${id}`), secondary: true })) : []),
  { id: 'role', header: t('a.users.role'), text: roleText, secondary: true },
  { id: 'scope', header: t('a.users.scope'), text: ({ scope }) => branches.nameOf(scope), secondary: true },
  { id: 'offices', header: t('a.ui.office'), text: ({ offices }) => offices.slice(0, 2).join(', ') + (offices.length > 2 ? ` +${offices.length - 2}` : ''), secondary: true },
  { id: 'status', header: t('a.ui.status') },
  { id: 'balance', header: t('a.users.balance'), text: ({ balance }) => ledgerAmount(balance), numeric: true },
  { id: 'last', header: t('a.users.lastSignIn'), text: ({ last_sign_in_at: at }) => (at ? format.dateTime(at) : t('a.users.never')), secondary: true },
])
const optionsOf = (group: string, values: string[]) => [{ value: '', text: t('c.ui.all') }, ...values.map((value) => ({ value, text: t(`a.users.${group}.${value}`) }))]
const linkOf = ({ user }: Member): string | undefined => (access.may('getMember') ? `/users/${user}` : undefined)

// Replacing the entry keeps Back from opening the dialog again.
async function created(member: Member): Promise<void> {
  toast(t('a.users.created', { name: member.user }))
  await router.replace(linkOf(member) ?? '/users')
}
</script>

<template>
  <ConsolePage :description="list.page && t('a.users.count', { count: list.page.total })">
    <template #actions>
      <UiButton v-if="access.may('approveMember')" @click="isInviting = true">{{ t('a.users.invite') }}</UiButton>
      <UiButton v-if="access.may('addMember')" variant="primary" @click="url.add = '1'">{{ t('a.users.add') }}</UiButton>
    </template>
    <UiNotice v-if="list.page?.waiting && list.filters.status !== 'waiting'" tone="warn">
      {{ t('a.users.waiting', { count: list.page.waiting }) }}
      <RouterLink to="/users?status=waiting" class="font-medium underline">{{ t('a.users.review') }}</RouterLink>
    </UiNotice>
    <FilterBar :list="list">
      <FormField v-model="list.filters.q" :label="t('a.users.search')" type="search" maxlength="50" autocomplete="off" autocapitalize="off" class="col-span-2" />
      <UiSelect v-model="list.filters.status" :label="t('a.ui.status')" :options="optionsOf('statuses', ['active', 'waiting', 'disabled'])" />
      <UiSelect v-model="list.filters.role" :label="t('a.users.role')" :options="optionsOf('roles', ['administrator', 'user'])" />
    </FilterBar>
    <DataTable :label="t('a.users.title')" :list="list" :columns="columns" :row-key="(row) => row.user" :row-link="linkOf" :empty-heading="t('a.users.empty')" :empty-text="t('a.users.emptyText')">
      <template #user="{ row }"><span class="wrap-anywhere">{{ row.user }}</span></template>
      <template #status="{ row }"><MemberStatusTag :member="row" /></template>
    </DataTable>
    <template v-if="!ownScope.pending">
      <AddUserDialog v-if="url.add && access.may('addMember')" :scope="ownScope.data ?? '/'" @done="created" @close="url.add = ''" />
      <LinkDialog v-if="isInviting" :heading="t('a.users.invite')" :text="t('a.users.inviteText')" :path="`/register?scope=${ownScope.data ?? '/'}`" @close="isInviting = false" />
    </template>
  </ConsolePage>
</template>

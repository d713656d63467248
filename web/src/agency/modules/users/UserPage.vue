<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { toast } from '@/console/composables/toast'
import { useFormat } from '@/console/composables/useFormat'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import DetailList from '@/console/ui/DetailList.vue'
import PageSection from '@/console/ui/PageSection.vue'
import StatTile from '@/console/ui/StatTile.vue'
import { useAccessStore } from '@/stores/access'
import { useSessionStore } from '@/stores/session'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import { useBranches } from '../../shared/branches'
import { useLive } from '../../shared/live'
import { useMembership } from '../../shared/membership'
import { ledgerAmount } from '../../shared/ledgerMoney'
import FundsDialog from '../billing/FundsDialog.vue'
import UserRoles from '../roles/UserRoles.vue'
import { labelOf } from '../terminals/terminalText'
import { getMember, listMemberKeys, type MemberDetail } from './api'
import ContactSection from './ContactSection.vue'
import LimitsDialog from './LimitsDialog.vue'
import MemberStatusTag from './MemberStatusTag.vue'
import OperationRights from './OperationRights.vue'
import { needsApproval } from './rights'
import RightsDialog from './RightsDialog.vue'
import { useOwnScope } from './useOwnScope'
import UserActions from './UserActions.vue'
import { useRoleText } from './useRoleText'
import UserTasks from './UserTasks.vue'

const { name } = defineProps<{ name: string }>()

const { t } = useI18n()
const branches = useBranches()
const access = useAccessStore()
const session = useSessionStore()
const format = useFormat()
const roleText = useRoleText()
const ownScope = useOwnScope()
const ownMembership = useMembership()
const editor = ref<'rights' | 'limits'>()
const isFunding = ref(false)

const member = useResource((signal) => getMember(name, signal))
const keys = useResource(async (signal) => (access.may('listMemberKeys') ? (await listMemberKeys(name, signal)).keys : undefined))
useLive(['money'], member.reload, 2_000)

const isSelf = computed(() => member.data?.user === session.username?.toLowerCase())
// Only a super admin changes their own membership.
const may = (permission: string): boolean => access.may(permission) && (!isSelf.value || ownScope.data === '/')

const details = (user: MemberDetail) => [
  { id: 'role', label: t('a.users.role') },
  { label: t('a.users.scope'), value: branches.nameOf(user.scope) },
  { label: t('a.users.origin'), value: t(user.managed ? 'a.users.originManaged' : 'a.users.originOwn') },
  { label: t('a.users.since'), value: format.dateTime(user.since) },
  { label: t('a.users.lastSignIn'), value: user.last_sign_in_at ? format.dateTime(user.last_sign_in_at) : t('a.users.never') },
  { label: t('a.users.lastAddress'), value: user.last_sign_in_address },
  { label: t('a.users.lowBalance'), value: ledgerAmount(user.low_balance) },
  { label: t('a.users.share'), value: user.share },
]

function grantNote({ suspended, until }: MemberDetail['office_grants'][number]): string {
  if (suspended) return t('a.users.suspended')
  return until ? t('a.users.until', { time: format.dateTime(until) }) : ''
}

async function saved(): Promise<void> {
  editor.value = undefined
  toast(t('c.ui.saved'))
  await Promise.all([member.reload(), isSelf.value && ownMembership.reload()])
}
</script>

<template>
  <ConsolePage :heading="member.data?.user ?? name" :back="{ to: '/users', text: t('a.users.title') }">
    <template #tags><MemberStatusTag v-if="member.data" :member="member.data" /></template>
    <template v-if="member.data" #actions>
      <UiButton v-if="needsApproval(member.data) && may('approveMember')" variant="primary" @click="editor = 'rights'">{{ t('a.users.approve') }}</UiButton>
      <UiButton v-if="access.may('changeFunds') && !isSelf" @click="isFunding = true">{{ t('a.users.funds') }}</UiButton>
      <UserActions :member="member.data" @changed="member.reload" />
    </template>
    <AsyncContent v-slot="{ data }" :of="member">
      <UiNotice v-if="!data.within_reach && !isSelf && access.may('setMemberStatus')">{{ t('a.users.beyondReach') }}</UiNotice>
      <div class="grid grid-cols-2 gap-3 lg:grid-cols-4">
        <StatTile :label="t('a.users.balance')" :value="ledgerAmount(data.balance)" :tone="Number(data.balance) < 0 ? 'danger' : undefined" :to="access.may('listMemberFunds') ? `/billing?user=${data.user}` : undefined" />
        <StatTile :label="t('a.users.held')" :value="ledgerAmount(data.held)" />
        <StatTile :label="t('a.users.credit')" :value="ledgerAmount(data.credit)" />
        <StatTile v-if="keys.data" :label="t('a.users.keys')" :value="keys.data.length" :to="`/api-keys?user=${data.user}`" />
      </div>
      <div class="grid gap-4 lg:grid-cols-2">
        <ContactSection v-if="data.email !== undefined" :member="data" @changed="saved" />
        <UserRoles v-if="['listRoles', 'listGrants', 'giveRole'].every(access.may)" :member="data" @changed="saved" />
        <PageSection :heading="t('c.ui.account')">
          <template v-if="may('putMember')" #actions><UiButton @click="editor = 'limits'">{{ t('a.users.limits') }}</UiButton></template>
          <DetailList :items="details(data)">
            <template #role>
              <RouterLink v-if="access.may('putRole')" :to="`/roles?user=${data.user}`" class="link">{{ roleText(data) }}</RouterLink>
              <template v-else>{{ roleText(data) }}</template>
            </template>
          </DetailList>
        </PageSection>
        <PageSection :heading="t('a.users.rights')">
          <template v-if="may('putMember') && !needsApproval(data)" #actions><UiButton @click="editor = 'rights'">{{ t('a.users.editRights') }}</UiButton></template>
          <OperationRights :member="data" />
          <h3 class="mt-4 mb-1 font-medium">{{ t('a.users.offices') }}</h3>
          <ul v-if="data.office_grants.length" class="flex flex-wrap gap-x-5 gap-y-1">
            <li v-for="grant in data.office_grants" :key="grant.office">
              <RouterLink v-if="access.may('listOffices')" :to="`/offices/${grant.office}`" class="link">{{ grant.office }}</RouterLink>
              <template v-else>{{ grant.office }}</template>
              <span class="ms-1 text-sm text-muted">{{ grantNote(grant) }}</span>
            </li>
          </ul>
          <p v-else class="text-warn">{{ t('a.users.officeNeeded') }}</p>
          <template v-if="data.terminals.length">
            <h3 class="mt-4 mb-1 font-medium">{{ t('a.users.terminals') }}</h3>
            <ul class="flex flex-wrap gap-x-5 gap-y-1">
              <li v-for="terminal in data.terminals" :key="terminal.terminal_id">
                <RouterLink v-if="access.may('getTerminal')" :to="`/terminals/${terminal.terminal_id}`" class="link">{{ labelOf(terminal) }}</RouterLink>
                <template v-else>{{ labelOf(terminal) }}</template>
                <span class="ms-1 text-sm text-muted">{{ t(`a.terminals.assign.${terminal.reserved ? 'user' : 'administrator'}`) }}</span>
              </li>
            </ul>
          </template>
        </PageSection>
      </div>
      <UserTasks v-if="access.may('listAgencyTasks')" :name="data.user" />
      <RightsDialog v-if="editor === 'rights'" :member="data" @done="saved" @close="editor = undefined" />
      <LimitsDialog v-if="editor === 'limits'" :member="data" @done="saved" @close="editor = undefined" />
      <FundsDialog v-model:open="isFunding" :username="data.user" />
    </AsyncContent>
  </ConsolePage>
</template>

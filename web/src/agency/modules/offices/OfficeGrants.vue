<script setup lang="ts">
// Who may send tasks to an office. Each change applies to one user or to all who are ticked.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { serverNow } from '@/api/clock'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { confirmAction } from '@/console/composables/confirm'
import { toast } from '@/console/composables/toast'
import { useFormat } from '@/console/composables/useFormat'
import { useResource } from '@/console/composables/useResource'
import ActionMenu, { type MenuAction } from '@/console/ui/ActionMenu.vue'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import PageSection from '@/console/ui/PageSection.vue'
import StatusTag, { type Tone } from '@/console/ui/StatusTag.vue'
import { useAccessStore } from '@/stores/access'
import { useSessionStore } from '@/stores/session'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { listGrants, putGrant, removeGrant, type Grant } from './api'
import GrantDialog from './GrantDialog.vue'
import { forEachUser, grantState, termsOf, type GrantState } from './grants'

const props = defineProps<{ office: string; isLent: boolean }>()

const { t } = useI18n()
const access = useAccessStore()
const session = useSessionStore()
const format = useFormat()

const grants = useResource((signal) => listGrants(props.office, signal))
const ticked = ref<string[]>([])
const chosen = computed(() => grants.data?.filter(({ user }) => ticked.value.includes(user)) ?? [])
// Empty for new grants.
const edited = ref<Grant[]>()

const mayChange = computed(() => access.may('grantOffice') || access.may('takeOffice'))
const endOf = (grant: Grant): string | null => grant.effective_until ?? grant.until
const stateOf = (grant: Grant): GrantState => grantState({ until: endOf(grant), suspended: grant.suspended || !grant.holds }, serverNow())
const isPassedOnByMe = (grant: Grant): boolean => grant.passed_on_by === session.username?.toLowerCase()
const tones: Record<GrantState, Tone> = { active: 'good', ending: 'warn', suspended: 'neutral', expired: 'danger' }

const suspension = useAsyncAction(async (some: Grant[], suspended: boolean) => {
  await forEachUser(some, (grant) => putGrant(props.office, grant.user, { ...termsOf(grant), suspended })).finally(grants.reload)
  toast(t('c.ui.saved'))
})

const revoke = (some: Grant[]): Promise<boolean> =>
  confirmAction({
    heading: t('a.offices.grants.revokeHeading', { office: props.office }),
    text: t('a.offices.grants.revokeText', { users: some.map(({ user }) => user).join(', ') }),
    action: t('a.offices.grants.revoke'),
    danger: true,
    // After a refusal, a second try leaves out those who are gone.
    run: () => forEachUser(some.filter(({ user }) => grants.data?.some((each) => each.user === user)), ({ user }) => removeGrant(props.office, user)).finally(grants.reload),
  })

function actionsFor(some: Grant[]): (MenuAction | false)[] {
  const mayGrant = access.may('grantOffice') && (!props.isLent || some.every(isPassedOnByMe))
  const running = some.filter((grant) => ['active', 'ending'].includes(stateOf(grant)))
  const suspended = some.filter((grant) => stateOf(grant) === 'suspended' && grant.suspended)
  return [
    mayGrant && { text: t('a.offices.grants.extend'), run: () => (edited.value = some) },
    mayGrant && running.length > 0 && { text: t('a.offices.grants.suspend'), run: () => suspension.run(running, true) },
    mayGrant && suspended.length > 0 && { text: t('a.offices.grants.resume'), run: () => suspension.run(suspended, false) },
    access.may('takeOffice') && { text: t('a.offices.grants.revoke'), danger: true, run: () => revoke(some) },
  ]
}

const endText = (end: string | null): string => (end ? format.dateTime(end) : t('a.offices.noEnd'))
const columns = computed((): Column<Grant>[] => [
  { id: 'user', header: t('a.ui.user'), sortable: true },
  { id: 'until', header: t('a.offices.until'), text: (grant) => endText(endOf(grant)), sortable: true, sortBy: (grant) => Date.parse(endOf(grant) ?? '') || Number.MAX_SAFE_INTEGER },
  { id: 'state', header: t('a.ui.status'), text: stateOf, sortable: true },
  ...(grants.data?.some((grant) => grant.passed_on_by) ? [{ id: 'passed_on_by', header: t('a.offices.grants.passedOnBy'), secondary: true }] : []),
  { id: 'remark', header: t('a.offices.grants.remark'), secondary: true },
  ...(mayChange.value ? [{ id: 'actions', header: t('c.ui.actions'), numeric: true }] : []),
])
</script>

<template>
  <PageSection :heading="$t('a.offices.grants.title')" flush>
    <template #actions>
      <ActionMenu v-if="chosen.length > 0" :label="$t('a.offices.grants.chosen', { count: chosen.length })" :actions="actionsFor(chosen)" :pending="suspension.pending.value" />
      <UiButton v-if="access.may('grantOffice')" variant="primary" @click="edited = []">{{ $t('a.offices.grants.add') }}</UiButton>
    </template>
    <p v-if="isLent" class="px-4 py-2 text-sm text-muted">{{ $t('a.offices.grants.lentText') }}</p>
    <UiProblem :problem="suspension.problem.value" class="m-3" />
    <AsyncContent v-slot="{ data }" :of="grants">
      <DataTable
        :label="$t('a.offices.grants.label', { office })"
        :rows="data"
        :columns="columns"
        :row-key="({ user }) => user"
        :empty-heading="$t(isLent ? 'a.offices.grants.notPassedOn' : 'a.offices.grants.empty')"
        :empty-text="$t('a.offices.grants.emptyText')"
      >
        <template #user="{ row }">
          <label v-if="mayChange" class="inline-flex min-h-7 items-center gap-2">
            <input v-model="ticked" type="checkbox" :value="row.user" class="size-4 shrink-0 accent-rail" />{{ row.user }}
          </label>
          <template v-else>{{ row.user }}</template>
        </template>
        <template #state="{ row }"><StatusTag :tone="tones[stateOf(row)]">{{ $t(`a.offices.grants.states.${stateOf(row)}`) }}</StatusTag></template>
        <template #actions="{ row }"><ActionMenu compact :label="$t('a.offices.grants.actionsFor', { user: row.user })" :actions="actionsFor([row])" /></template>
      </DataTable>
      <GrantDialog v-if="edited" :office="office" :grants="edited" :granted="[...data.map(({ user }) => user), ...(isLent ? [session.username?.toLowerCase() ?? ''] : [])]" :is-lent="isLent" :reload="grants.reload" @close="edited = undefined" />
    </AsyncContent>
  </PageSection>
</template>

<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRoute, useRouter } from 'vue-router'
import { useUrlState } from '@/console/composables/useUrlState'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import EmptyState from '@/console/ui/EmptyState.vue'
import TabView from '@/console/ui/TabView.vue'
import { useAccessStore } from '@/stores/access'
import { useSessionStore } from '@/stores/session'
import UiButton from '@/ui/UiButton.vue'
import { useMembership } from '../../shared/membership'
import { useScope } from '../../shared/useScope'
import type { Payer } from './api'
import BalanceTiles from './BalanceTiles.vue'
import DaysTab from './DaysTab.vue'
import EntriesTab from './EntriesTab.vue'
import FundsDialog from './FundsDialog.vue'
import FundsTab from './FundsTab.vue'
import OwnTopUp from './OwnTopUp.vue'
import PriceListTab from './PriceListTab.vue'
import UserField from './UserField.vue'

const panels = { funds: FundsTab, entries: EntriesTab, days: DaysTab, prices: PriceListTab }
type Tab = keyof typeof panels

const { t } = useI18n()
const route = useRoute()
const router = useRouter()
const access = useAccessStore()
const session = useSessionStore()
const membership = useMembership()
const { isStaff } = useScope('listMemberFunds')
const dialog = useUrlState({ recharge: '' })

// Another user or tab starts without the filters and the cursor of the one before.
const fromQuery = (name: string): string => [route.query[name]].flat()[0] ?? ''
const user = computed({
  get: () => fromQuery('user') || ((fromQuery('own') || fromQuery('top_up')) && session.username) || '',
  set: (name) => void router.replace({ query: { user: name || undefined, tab: route.query['tab'] } }),
})
const tab = computed({
  get: (): Tab => (Object.hasOwn(panels, fromQuery('tab')) ? (fromQuery('tab') as Tab) : 'funds'),
  set: (name) => void router.replace({ query: { user: route.query['user'], own: route.query['own'], tab: name } }),
})
const payer = computed((): Payer => ({ isOwn: !isStaff || user.value === session.username, user: user.value }))
const isRecharging = computed({ get: () => dialog.recharge !== '', set: (is) => (dialog.recharge = is ? '1' : '') })
const tabs = computed(() => (Object.keys(panels) as Tab[]).map((value) => ({ value, text: t(`a.billing.tabs.${value}`) })))
const hasNoBalance = computed(() => payer.value.isOwn && membership.data === null)
</script>

<template>
  <ConsolePage>
    <template #actions>
      <UiButton v-if="!payer.isOwn && membership.data" @click="user = membership.data.user">{{ t('a.billing.mine') }}</UiButton>
      <UiButton v-if="payer.isOwn ? membership.data : access.may('changeFunds')" variant="primary" @click="isRecharging = true">
        {{ t(payer.isOwn ? 'a.billing.topUp.action' : 'a.billing.change.action') }}
      </UiButton>
    </template>
    <UserField v-if="isStaff" v-model="user" lazy :placeholder="t('a.billing.allUsers')" class="sm:w-72" />
    <div v-if="hasNoBalance" class="card"><EmptyState :heading="t('a.billing.noAccount')" :text="t('a.billing.noAccountText')" /></div>
    <div v-else-if="payer.isOwn || user" :key="payer.isOwn ? '' : user" class="space-y-4">
      <OwnTopUp v-if="payer.isOwn" v-model:open="isRecharging" />
      <BalanceTiles :payer="payer" />
      <TabView v-model="tab" :label="t('a.billing.title')" :tabs="tabs">
        <template v-for="(panel, name) in panels" #[name] :key="name"><component :is="panel" :payer="payer" /></template>
      </TabView>
    </div>
    <template v-else>
      <p class="text-muted">{{ t('a.billing.chooseUser') }}</p>
      <FundsTab :payer="payer" />
    </template>
    <FundsDialog v-if="!payer.isOwn && access.may('changeFunds')" v-model:open="isRecharging" :username="user" />
  </ConsolePage>
</template>

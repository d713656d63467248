<script setup lang="ts">
// A reseller's own funds, sales and statements.
import { useResource } from '../../composables/useResource'
import { useUrlState } from '../../composables/useUrlState'
import AsyncContent from '../../ui/AsyncContent.vue'
import ConsolePage from '../../ui/ConsolePage.vue'
import TabView from '../../ui/TabView.vue'
import AccountStatement from './AccountStatement.vue'
import AccountTiles from './AccountTiles.vue'
import { ownStatement, resellerApi } from './api'
import OwedRefunds from './OwedRefunds.vue'
import OwnSales from './OwnSales.vue'

const account = useResource(resellerApi.own)
const state = useUrlState({ tab: 'sales' })
</script>

<template>
  <ConsolePage :description="account.data?.company">
    <template #actions>
      <a href="/agency/" class="link">{{ $t('c.resellers.agencyConsole') }}</a>
    </template>
    <AsyncContent v-slot="{ data }" :of="account">
      <AccountTiles :reseller="data" />
      <OwedRefunds :reseller="data" />
      <TabView
        v-model="state.tab"
        :label="$t('c.resellers.own')"
        :tabs="[
          { value: 'sales', text: $t('c.resellers.sales') },
          { value: 'statement', text: $t('c.resellers.statement') },
        ]"
      >
        <template #sales><OwnSales /></template>
        <template #statement><AccountStatement :source="ownStatement" /></template>
      </TabView>
    </AsyncContent>
  </ConsolePage>
</template>

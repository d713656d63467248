<script setup lang="ts">
import { useAccessStore } from '@/stores/access'
import { useUrlState } from '../../composables/useUrlState'
import ConsolePage from '../../ui/ConsolePage.vue'
import TabView from '../../ui/TabView.vue'
import CashReconciliation from './CashReconciliation.vue'
import ShiftList from './ShiftList.vue'

const access = useAccessStore()
const state = useUrlState({ tab: 'shifts' })
</script>

<template>
  <ConsolePage>
    <TabView
      v-if="access.may('getCashReconciliation')"
      v-model="state.tab"
      :label="$t('c.counter.shift.title')"
      :tabs="[
        { value: 'shifts', text: $t('c.counter.shift.tab') },
        { value: 'reconciliation', text: $t('c.counter.reconciliation.title') },
      ]"
    >
      <template #shifts><ShiftList /></template>
      <template #reconciliation><CashReconciliation /></template>
    </TabView>
    <ShiftList v-else />
  </ConsolePage>
</template>

<script setup lang="ts">
import { ref } from 'vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import { useUrlState } from '../../composables/useUrlState'
import ConsolePage from '../../ui/ConsolePage.vue'
import TabView from '../../ui/TabView.vue'
import CashReconciliation from './CashReconciliation.vue'
import ShiftList from './ShiftList.vue'
import TendersDialog from './TendersDialog.vue'

const access = useAccessStore()
const state = useUrlState({ tab: 'shifts' })
const editsTenders = ref(false)
</script>

<template>
  <ConsolePage>
    <template v-if="access.may('setTenders')" #actions>
      <UiButton @click="editsTenders = true">{{ $t('c.counter.tender.edit') }}</UiButton>
    </template>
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
    <TendersDialog v-if="editsTenders" @close="editsTenders = false" />
  </ConsolePage>
</template>

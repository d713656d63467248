<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRoute, useRouter } from 'vue-router'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import TabView from '@/console/ui/TabView.vue'
import CallLog from './CallLog.vue'
import OperationLog from './OperationLog.vue'
import TerminalLog from './TerminalLog.vue'

const names = ['calls', 'operations', 'terminals'] as const

const { t } = useI18n()
const route = useRoute()
const router = useRouter()
const tabs = computed(() => names.map((value) => ({ value, text: t(`a.logs.${value}.title`) })))
// A change of tab drops the filters and the cursor, which belong to the other log.
const tab = computed({
  get: () => names.find((name) => name === route.query['tab']) ?? 'calls',
  set: (name) => void router.replace({ query: name === 'calls' ? {} : { tab: name } }),
})
</script>

<template>
  <ConsolePage :description="t(`a.logs.${tab}.description`)">
    <TabView v-model="tab" :label="t('a.logs.title')" :tabs="tabs">
      <template #calls><CallLog /></template>
      <template #operations><OperationLog /></template>
      <template #terminals><TerminalLog /></template>
    </TabView>
  </ConsolePage>
</template>

<script setup lang="ts">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { hasOwnTypes } from '@/features/passenger/passengerTypes'
import { useSettingsStore } from '@/stores/settings'
import PageTabs from '../../ui/PageTabs.vue'
import { reportNames, type ReportName } from './reportKinds'

const route = useRoute()
const router = useRouter()
const store = useSettingsStore()

function isOfUse(name: ReportName): boolean {
  if (route.path === `/reports/${name}`) return true
  if (name === 'products') return Boolean(store.settings?.product_kinds?.length) || hasOwnTypes()
  return name !== 'vouchers' || store.settings?.vouchers === true
}

// The range goes along to the next report, except between days of sale and days of travel.
const paths = computed(() => {
  const { from, until, period } = route.query
  const isLoad = (path: string) => path.endsWith('/segment-load')
  const reports = reportNames.filter(isOfUse).map((name) => `/reports/${name}`)
  return [...reports.map((path) => router.resolve({ path, query: isLoad(path) === isLoad(route.path) ? { from, until, period } : {} }).fullPath), '/reports/schedules']
})
</script>

<template>
  <PageTabs :label="$t('c.reports.title')" :paths="paths" />
</template>

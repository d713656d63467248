<script setup lang="ts">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import PageTabs from '../../ui/PageTabs.vue'
import { reportNames } from './reportKinds'

const route = useRoute()
const router = useRouter()

// The range goes along to the next report, except between days of sale and days of travel.
const paths = computed(() => {
  const { from, until, period } = route.query
  const isLoad = (path: string) => path.endsWith('/segment-load')
  const reports = reportNames.map((name) => `/reports/${name}`)
  return [...reports.map((path) => router.resolve({ path, query: isLoad(path) === isLoad(route.path) ? { from, until, period } : {} }).fullPath), '/reports/schedules']
})
</script>

<template>
  <PageTabs :label="$t('c.reports.title')" :paths="paths" />
</template>

<script setup lang="ts">
import { computed } from 'vue'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import PageSection from '@/console/ui/PageSection.vue'
import { useAccessStore } from '@/stores/access'
import ScopeSelect from '../settings/ScopeSelect.vue'
import SettingRow from '../settings/SettingRow.vue'
import { useSettings } from '../settings/useSettings'
import StrategyForm from './StrategyForm.vue'
import TaskSpread from './TaskSpread.vue'

const limitKeys = ['tasks.attempts', 'tasks.deadline', 'leases.taken_within', 'leases.length', 'terminals.simple_timeout', 'leases.verifications']

const access = useAccessStore()
const { resource, choose } = useSettings()
const withKey = (key: string) => resource.data?.settings.filter((setting) => setting.key === key) ?? []
const strategy = computed(() => withKey('tasks.strategy')[0])
const limits = computed(() => limitKeys.flatMap(withKey))
</script>

<template>
  <ConsolePage :description="$t('a.allocation.description')" class="max-w-5xl">
    <AsyncContent v-slot="{ data }" :of="resource">
      <ScopeSelect :of="data" @choose="choose" />
      <StrategyForm v-if="strategy" :setting="strategy" :scope="data.scope" @changed="resource.reload" />
      <TaskSpread v-if="access.may('listTerminals') && access.may('getAgencyStatistics')" />
      <PageSection :heading="$t('a.allocation.limits')" flush>
        <SettingRow v-for="setting in limits" :key="setting.key" :setting="setting" :scope="data.scope" @changed="resource.reload" />
      </PageSection>
    </AsyncContent>
  </ConsolePage>
</template>

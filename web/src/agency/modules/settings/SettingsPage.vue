<script setup lang="ts">
import { computed } from 'vue'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import PageSection from '@/console/ui/PageSection.vue'
import type { Setting } from './api'
import ScopeSelect from './ScopeSelect.vue'
import SettingRow from './SettingRow.vue'
import { useSettings } from './useSettings'
import { useSettingText } from './useSettingText'

const { resource, choose } = useSettings()
const text = useSettingText()

const groups = computed(() => {
  const all = new Map<string, Setting[]>()
  for (const setting of resource.data?.settings ?? []) {
    const name = setting.key.replace(/\..*/, '')
    all.set(name, [...(all.get(name) ?? []), setting])
  }
  return all
})
</script>

<template>
  <ConsolePage :description="$t('a.settings.description')" class="max-w-5xl">
    <AsyncContent v-slot="{ data }" :of="resource">
      <ScopeSelect :of="data" @choose="choose" />
      <PageSection v-for="[name, settings] in groups" :key="name" :heading="text.group(name)" flush>
        <SettingRow v-for="setting in settings" :key="setting.key" :setting="setting" :scope="data.scope" @changed="resource.reload" />
      </PageSection>
    </AsyncContent>
  </ConsolePage>
</template>

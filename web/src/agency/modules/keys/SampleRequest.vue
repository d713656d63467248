<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import PageSection from '@/console/ui/PageSection.vue'
import TabView from '@/console/ui/TabView.vue'
import { useSettingsStore } from '@/stores/settings'
import CodeBlock from '@/console/ui/CodeBlock.vue'
import { hasRail } from '../../shared/rail'
import { sampleRequest } from './keyText'

const { t } = useI18n()
const date = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10)
const params = { air: { from: 'PEK', to: 'SHA', date }, rail: { from: 'VNP', to: 'AOH', date } }
const kind = ref<keyof typeof params>(useSettingsStore().settings?.agency_only ? 'air' : 'rail')
const kinds = computed(() => (['air', 'rail'] as const).map((value) => ({ value, text: t(`a.ui.kinds.${value}`) })))
const script = computed(() => sampleRequest(location.origin, params[kind.value]))
</script>

<template>
  <PageSection :heading="t('a.keys.sample.heading')" :description="t('a.keys.sample.text')">
    <template #actions>
      <RouterLink to="/signature" class="link">{{ t('a.signature.title') }}</RouterLink>
      <RouterLink to="/help?topic=api" class="link ms-2">{{ t('a.keys.sample.docs') }}</RouterLink>
    </template>
    <TabView v-if="hasRail()" v-model="kind" :label="t('a.keys.sample.heading')" :tabs="kinds">
      <CodeBlock :text="script" :label="t('a.keys.sample.heading')" />
    </TabView>
    <CodeBlock v-else :text="script" :label="t('a.keys.sample.heading')" />
  </PageSection>
</template>

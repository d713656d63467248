<script setup lang="ts">
// The callback addresses that fail or were disabled. Renders nothing while all work.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { confirmAction } from '@/console/composables/confirm'
import { useFormat } from '@/console/composables/useFormat'
import { useResource } from '@/console/composables/useResource'
import PageSection from '@/console/ui/PageSection.vue'
import StatusTag from '@/console/ui/StatusTag.vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import { useScope } from '../../shared/useScope'
import { enableEndpoint, listEndpoints, type Endpoint } from './api'

const props = defineProps<{ user: string }>()

const { t } = useI18n()
const format = useFormat()
const scope = useScope('listMemberEndpoints')
const mayEnable = !scope.isStaff || useAccessStore().may('enableMemberEndpoint')
const found = useResource((signal) => listEndpoints(scope, props.user, signal), { watch: () => props.user, refreshMs: 5_000 })
const disabledFirst = computed(() => [...(found.data?.endpoints ?? [])].sort((a, b) => Number(!a.disabled_at) - Number(!b.disabled_at)))

async function enable({ user, url }: Endpoint): Promise<void> {
  await confirmAction({
    heading: t('a.callbacks.endpoints.enableHeading'),
    text: t('a.callbacks.endpoints.enableText'),
    action: t('a.callbacks.endpoints.enable'),
    run: () => enableEndpoint(scope.isStaff ? user : '', url),
  })
  await found.reload()
}
</script>

<template>
  <PageSection v-if="disabledFirst.length > 0" :heading="t('a.callbacks.endpoints.heading')" :description="t('a.callbacks.endpoints.text')" flush>
    <ul tabindex="0" :aria-label="t('a.callbacks.endpoints.heading')" class="max-h-72 divide-y divide-line overflow-y-auto -outline-offset-3">
      <li v-for="each in disabledFirst" :key="`${each.user} ${each.url}`" class="flex flex-wrap items-center gap-x-3 gap-y-1 px-4 py-2">
        <div class="min-w-0 grow basis-64">
          <p class="wrap-anywhere">{{ each.url }}</p>
          <p class="text-sm text-muted"><template v-if="scope.isStaff">{{ each.user }} · </template>{{ t('a.callbacks.endpoints.since', { time: format.dateTime(each.failing_since) }) }}</p>
        </div>
        <StatusTag :tone="each.disabled_at ? 'danger' : 'warn'">{{ t(each.disabled_at ? 'a.callbacks.endpoints.disabled' : 'a.callbacks.endpoints.failing') }}</StatusTag>
        <UiButton v-if="each.disabled_at && mayEnable" @click="enable(each)">{{ t('a.callbacks.endpoints.enable') }}</UiButton>
      </li>
    </ul>
  </PageSection>
</template>

<script setup lang="ts">
// The days on which a service runs differently, or not at all.
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import UiButton from '@/ui/UiButton.vue'
import { confirmAction } from '../../../composables/confirm'
import PageSection from '../../../ui/PageSection.vue'
import StatusTag from '../../../ui/StatusTag.vue'
import { useWorkingDraft } from '../workingDraft'
import type { Service } from './serviceActions'
import SingleDayDialog from './SingleDayDialog.vue'

defineProps<{ service: Service; formations: string[] }>()

const { t } = useI18n()
const draft = useWorkingDraft()
const opened = ref<string>()

const restore = (key: string, date: string) =>
  confirmAction({
    heading: t('c.catalog.singleDay.restoreHeading', { date }),
    action: t('c.catalog.singleDay.restore'),
    run: async () => draft.save('departures', key, {}, (await draft.get('departures', key)).etag),
  })
</script>

<template>
  <PageSection v-if="draft.editable || service.exceptions?.length" :heading="$t('c.catalog.collections.departures')">
    <template v-if="draft.editable" #actions><UiButton @click="opened = ''">{{ $t('c.catalog.singleDay.add') }}</UiButton></template>
    <ul v-if="service.exceptions?.length" class="divide-y divide-line">
      <li v-for="{ key, date, runs } in service.exceptions" :key="key" class="flex flex-wrap items-center gap-3 py-1">
        <button type="button" class="link min-h-8" @click="opened = date">{{ date }}</button>
        <StatusTag :tone="runs ? 'warn' : 'danger'">{{ $t(runs ? 'c.catalog.singleDay.differs' : 'c.catalog.days.states.removed') }}</StatusTag>
        <UiButton v-if="draft.editable" variant="quiet" class="ms-auto" @click="restore(key, date)">{{ $t('c.catalog.singleDay.restore') }}</UiButton>
      </li>
    </ul>
    <p v-else class="text-muted">{{ $t('c.catalog.singleDay.none') }}</p>
    <SingleDayDialog v-if="opened !== undefined" :service="service" :formations="formations" :initial-date="opened" @close="opened = undefined" />
  </PageSection>
</template>

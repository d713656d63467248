<script setup lang="ts">
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import { useList } from '@/console/composables/useList'
import { useResource } from '@/console/composables/useResource'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import EmptyState from '@/console/ui/EmptyState.vue'
import FilterBar from '@/console/ui/FilterBar.vue'
import ListPager from '@/console/ui/ListPager.vue'
import LoadingRows from '@/console/ui/LoadingRows.vue'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useLive } from '../../shared/live'
import { serverText } from '../../shared/serverText'
import TextFilter from '../tasks/TextFilter.vue'
import { getSubscription, listDisruptions, pnrLink } from './api'
import SubscriptionDialog from './SubscriptionDialog.vue'
import SupersededLink from './SupersededLink.vue'

const { t } = useI18n()
const format = useFormat()
// A user who has turned this kind of notification off gets no event, so the list also polls.
const list = useList({ filters: { reference: '' }, refreshMs: 15_000, load: ({ reference, cursor }, signal) => listDisruptions(reference, cursor, signal) })
useLive(['inbox'], list.reload)
const subscription = useResource(getSubscription)
const isSubscribing = ref(false)
</script>

<template>
  <ConsolePage :description="t('a.disruptions.description')">
    <template #actions>
      <UiButton v-if="subscription.data" @click="isSubscribing = true">{{ t(subscription.data.url ? 'a.disruptions.callback.edit' : 'a.disruptions.callback.add') }}</UiButton>
    </template>
    <UiProblem :problem="subscription.problem" :retry="subscription.reload" />
    <FilterBar :list="list"><TextFilter v-model="list.filters.reference" :label="t('a.disruptions.reference')" maxlength="16" /></FilterBar>
    <div class="card max-w-4xl overflow-hidden">
      <UiProblem v-if="list.problem" :problem="list.problem" :retry="list.reload" data-state="error" class="m-3" />
      <LoadingRows v-else-if="!list.rows" />
      <EmptyState v-else-if="list.rows.length === 0" :heading="t('a.disruptions.empty')" :text="t('a.disruptions.emptyText')" />
      <ul v-else class="divide-y divide-line" :aria-label="t('a.disruptions.title')">
        <li v-for="row in list.rows" :key="row.disruption_id" class="px-4 py-3 wrap-anywhere">
          <p class="font-medium">
            <RouterLink v-if="row.pnr" :to="pnrLink(row.pnr)" class="text-rail hover:underline">{{ serverText(row, 'title') }}</RouterLink>
            <template v-else>{{ serverText(row, 'title') }}</template>
          </p>
          <p class="whitespace-pre-line" :class="{ 'text-muted': row.superseded }" v-text="serverText(row, 'text')" />
          <SupersededLink v-if="row.superseded" :reference="row.reference" />
          <time :datetime="row.at" class="text-sm text-muted">{{ format.dateTime(row.at) }}</time>
        </li>
      </ul>
      <ListPager :list="list" :label="t('a.disruptions.title')" />
    </div>
    <SubscriptionDialog v-if="isSubscribing && subscription.data" :subscription="subscription.data" @saved="subscription.reload" @close="isSubscribing = false" />
  </ConsolePage>
</template>

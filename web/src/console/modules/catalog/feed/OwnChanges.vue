<script setup lang="ts">
// What imports leave as the operator made it, beside the source's values.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { dayText } from '@/i18n/format'
import UiButton from '@/ui/UiButton.vue'
import { confirmAction } from '../../../composables/confirm'
import { toast } from '../../../composables/toast'
import { useFormat } from '../../../composables/useFormat'
import AsyncContent from '../../../ui/AsyncContent.vue'
import ConsolePage from '../../../ui/ConsolePage.vue'
import EmptyState from '../../../ui/EmptyState.vue'
import DraftBar from '../DraftBar.vue'
import ChangeItem from '../drafts/ChangeItem.vue'
import { useLineName } from '../lines/useLineName'
import type { DraftChange, Entity } from '../types'
import { useCatalogLoad, useWorkingDraft } from '../workingDraft'
import { isCurrent } from './isCurrent'

type OwnChange = Entity<'own-changes'>

const shownMax = 200

const { t } = useI18n()
const format = useFormat()
const draft = useWorkingDraft()
const lineName = useLineName()
const page = useCatalogLoad((signal) => draft.list('own-changes', { sort: '-conflict_on', limit: shownMax }, signal))
const conflicts = useCatalogLoad((signal) => draft.list('own-changes', { where: 'conflict:true', limit: shownMax }, signal))
const groups = computed(() =>
  [
    { name: 'conflicts', items: conflicts.data?.items.filter(isCurrent) ?? [] },
    { name: 'others', items: page.data?.items.filter((item) => !item.conflict && isCurrent(item)) ?? [] },
  ].filter(({ items }) => items.length),
)

const asChange = ({ collection, entity, source, own, station_names = {} }: OwnChange) =>
  ({ collection, key: entity ?? '', edit: !source ? 'added' : own ? 'changed' : 'removed', conflict: false, before: source, after: own, station_names }) as DraftChange

async function settle(name: 'keep' | 'take', title: string, run: () => Promise<unknown>) {
  if (await confirmAction({ heading: t(`c.catalog.own.${name}Heading`, { title }), text: t(`c.catalog.own.${name}Text`), action: t(`c.catalog.own.${name}`), run })) toast(t('c.catalog.saved'))
}
</script>

<template>
  <ConsolePage :description="$t('c.catalog.own.description')">
    <DraftBar />
    <AsyncContent :of="page">
      <EmptyState v-if="!groups.length" :heading="$t('c.catalog.own.none')" :text="$t('c.catalog.own.noneText')" />
      <section v-for="{ name, items } in groups" :key="name" class="mb-4">
        <h2 class="mb-2 font-semibold">{{ $t(`c.catalog.own.${name}`) }}</h2>
        <ul class="divide-y divide-line rounded-[10px] border bg-card" :class="name === 'conflicts' ? 'border-stripe' : 'border-line'">
          <ChangeItem v-for="item in items" :key="item.key" v-slot="{ title }" :change="asChange(item)" :line-name="lineName" class="max-sm:flex-col">
            <p v-if="item.until" class="py-1.5 text-sm font-medium">{{ $t('c.catalog.days.untilDate', { until: dayText(item.until) }) }}</p>
            <p v-if="item.source_amount !== undefined" class="py-1.5 text-sm text-muted">{{ $t('c.catalog.own.sourcePrice', { price: format.money(item.source_amount) }) }}</p>
            <div v-if="draft.editable" class="flex flex-wrap gap-2 py-1">
              <UiButton v-if="item.conflict" @click="settle('keep', title, () => draft.save('own-changes', item.key, { conflict: false }, item.etag))">{{ $t('c.catalog.own.keep') }}</UiButton>
              <UiButton @click="settle('take', title, () => draft.remove('own-changes', item.key, item.etag))">{{ $t('c.catalog.own.take') }}</UiButton>
            </div>
          </ChangeItem>
        </ul>
      </section>
      <p v-if="page.data?.next_cursor" class="text-muted">{{ $t('c.catalog.own.more', { count: page.data.total - shownMax }) }}</p>
    </AsyncContent>
  </ConsolePage>
</template>

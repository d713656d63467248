<script setup lang="ts">
// The edits of a draft, each of which can be opened in its editor or discarded.
import { computed, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useAccessStore } from '@/stores/access'
import UiProblem from '@/ui/UiProblem.vue'
import { confirmAction } from '../../../composables/confirm'
import { useList } from '../../../composables/useList'
import ActionMenu from '../../../ui/ActionMenu.vue'
import ListPager from '../../../ui/ListPager.vue'
import LoadingRows from '../../../ui/LoadingRows.vue'
import PageSection from '../../../ui/PageSection.vue'
import { draftsApi } from '../api'
import { editorLink } from '../links'
import { useLineName } from '../lines/useLineName'
import type { Draft, DraftChange } from '../types'
import { useWorkingDraft } from '../workingDraft'
import ChangeItem from './ChangeItem.vue'

const { draft } = defineProps<{ draft: Draft }>()
const emit = defineEmits<{ changed: [] }>()

const { t } = useI18n()
const lineName = useLineName()
const router = useRouter()
const access = useAccessStore()
const working = useWorkingDraft()
const mayDiscard = computed(() => draft.state === 'open' && access.may('discardDraftChange'))

const list = useList({
  async load({ cursor }, signal) {
    const { items, next_cursor } = await draftsApi.changes(draft.id, { cursor, limit: 25 }, signal)
    return { rows: items, next: next_cursor }
  },
})
watch(() => draft.revision, list.reload)

function open({ collection, key }: DraftChange) {
  working.choose(draft)
  return router.push(editorLink(collection, key))
}

const discard = (change: DraftChange, name: string) =>
  confirmAction({
    heading: t('c.catalog.draft.discardHeading', { name }),
    text: t('c.catalog.draft.discardText'),
    action: t('c.catalog.draft.discard'),
    danger: true,
    run: () => draftsApi.discard(draft, change).finally(() => emit('changed')),
  })

const actionsOf = (change: DraftChange, name: string) => [
  change.edit !== 'removed' && { text: t('c.catalog.draft.openEditor'), run: () => open(change) },
  mayDiscard.value && { text: t('c.catalog.draft.discard'), danger: true, run: () => discard(change, name) },
]
</script>

<template>
  <PageSection :heading="$t('c.catalog.draft.changes')" :description="$t('c.catalog.draft.changeCount', draft.changes)" flush>
    <UiProblem v-if="list.problem" :problem="list.problem" :retry="list.reload" class="m-3" />
    <LoadingRows v-else-if="!list.rows" />
    <ul v-else class="divide-y divide-line">
      <ChangeItem v-for="change in list.rows" :key="`${change.collection}/${change.key}`" v-slot="{ title }" :change="change" :line-name="lineName">
        <ActionMenu compact :label="$t('c.catalog.actionsFor', { name: title })" :actions="actionsOf(change, title)" />
      </ChangeItem>
    </ul>
    <ListPager :list="list" :label="$t('c.catalog.draft.changes')" />
  </PageSection>
</template>

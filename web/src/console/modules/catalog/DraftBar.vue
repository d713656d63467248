<script setup lang="ts">
// Shows what an editor is working on: a draft with its changes, or the catalog in force.
import { computed, shallowRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useWindowFocus } from '@vueuse/core'
import { CircleCheck, FilePen } from '@lucide/vue'
import { useAccessStore } from '@/stores/access'
import ActionMenu from '../../ui/ActionMenu.vue'
import LinkButton from '../../ui/LinkButton.vue'
import { draftsApi } from './api'
import { contentText } from './drafts/contentText'
import DraftState from './drafts/DraftState.vue'
import type { Draft } from './types'
import { useWorkingDraft } from './workingDraft'

const { t } = useI18n()
const access = useAccessStore()
const draft = useWorkingDraft()
const drafts = shallowRef<Draft[]>([])

// The editor below reports a server that cannot be reached, so the bar does not.
async function load() {
  void draft.refreshQuietly()
  if (access.may('listDrafts')) drafts.value = await draftsApi.list().catch(() => drafts.value)
}

const isFocused = useWindowFocus()
watch(isFocused, () => isFocused.value && load())
watch(() => draft.source, load, { immediate: true })

const choices = computed(() => [
  draft.current && { text: t('c.catalog.draft.showInForce'), run: () => draft.choose() },
  ...drafts.value.filter(({ id, state }) => id !== draft.source && state !== 'activated').map((each) => ({ text: each.name, run: () => draft.choose(each) })),
])
</script>

<template>
  <section
    :aria-label="$t('c.catalog.draft.working')"
    class="flex min-h-13 flex-wrap items-center gap-x-3 gap-y-2 rounded-[10px] border px-3 py-1.5 print:hidden"
    :class="draft.current ? 'border-stripe bg-warn-soft' : 'border-line bg-card'"
  >
    <div class="flex min-w-0 flex-1 basis-80 items-center gap-2">
      <component :is="draft.current ? FilePen : CircleCheck" class="size-5 shrink-0" :class="draft.current ? 'text-warn' : 'text-rail'" aria-hidden="true" />
      <p v-if="draft.current" class="min-w-0 wrap-anywhere">
        <span class="font-semibold">{{ $t('c.catalog.draft.named', { name: draft.current.name }) }}</span>
        · {{ contentText(draft.current) }}
        <template v-if="draft.current.state === 'open'"> · {{ $t('c.catalog.draft.notInForce') }}</template>
        <template v-else> · {{ $t('c.catalog.draft.locked') }} <DraftState :draft="draft.current" /></template>
      </p>
      <p v-else>
        <span class="font-semibold">{{ $t('c.catalog.draft.inForce') }}</span>
        · <span class="text-muted">{{ $t(draft.mayEdit ? 'c.catalog.draft.firstEdit' : 'c.catalog.draft.readOnly') }}</span>
      </p>
    </div>
    <ActionMenu :label="$t('c.catalog.draft.switch')" :actions="choices" />
    <LinkButton v-if="draft.current" :to="`/catalog/drafts/${draft.current.id}`" primary>
      {{ $t(access.may('activateDraft') ? 'c.catalog.draft.reviewAndActivate' : 'c.catalog.draft.review') }}
    </LinkButton>
  </section>
</template>

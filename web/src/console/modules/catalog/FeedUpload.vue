<script setup lang="ts">
// Uploads a feed into the working draft, shows the progress of sending and importing, then the report.
import { computed, onScopeDispose, ref, shallowRef, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useDropZone, useIntervalFn } from '@vueuse/core'
import { Upload } from '@lucide/vue'
import { asProblem, type Problem } from '@/api/problem'
import { useAccessStore } from '@/stores/access'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiSelect from '@/ui/UiSelect.vue'
import CheckField from '../../ui/CheckField.vue'
import FormField from '../../ui/FormField.vue'
import { draftsApi } from './api'
import { archiveOf, archiveBytesMax } from './feed/archive'
import FeedFailure from './feed/FeedFailure.vue'
import FeedReport from './feed/FeedReport.vue'
import type { Draft } from './types'
import { useWorkingDraft } from './workingDraft'

const emit = defineEmits<{ imported: [draft: Draft] }>()

const { t } = useI18n()
const access = useAccessStore()
const store = useSettingsStore()
const draft = useWorkingDraft()
const encoding = ref('')
const replacesAll = ref(false)
const agencies = ref('')
// The share of the file that has been sent.
const sent = ref<number>()
const problem = shallowRef<Problem>()
const isTooLarge = ref(false)
let sending: AbortController | undefined

const isImporting = computed(() => draft.current?.state === 'importing')
const isBusy = computed(() => sent.value !== undefined || isImporting.value)
const mayUpload = computed(() => access.may('uploadDraftFeed') && draft.editable)
const percent = computed(() => Math.round(isImporting.value ? (draft.current?.progress?.percent ?? 0) : (sent.value ?? 0) * 100))
const stage = computed(() => t(isImporting.value ? 'c.catalog.feed.importing' : 'c.catalog.feed.sending', { percent: percent.value }))
const failure = computed(() => (draft.current?.failure?.during === 'upload' ? draft.current.failure : undefined))
const encodings = computed(() => [{ value: '', text: t('c.catalog.feed.detect') }, ...['UTF-8', 'GB18030', 'Big5', 'windows-1252', 'windows-1250'].map((value) => ({ value, text: value }))])

async function upload(files: File[] | null) {
  if (!files?.length || isBusy.value || !mayUpload.value) return
  const { signal } = (sending = new AbortController())
  problem.value = undefined
  isTooLarge.value = false
  sent.value = 0
  try {
    const archive = await archiveOf(files)
    isTooLarge.value = archive.size > archiveBytesMax
    if (isTooLarge.value) return
    const into = await draft.ensure()
    signal.throwIfAborted()
    draft.choose(await draftsApi.upload(into, archive, { encoding: encoding.value, replace: replacesAll.value ? 'all' : undefined, agencies: agencies.value.split('\n').map((name) => name.trim()).filter(Boolean).join('|') || undefined }, (share) => (sent.value = share), signal))
  } catch (error) {
    if (!signal.aborted) problem.value = asProblem(error)
  } finally {
    sent.value = undefined
  }
}

function choose({ target }: Event) {
  const input = target as HTMLInputElement
  void upload([...(input.files ?? [])])
  // So that the same file can be chosen again once it is corrected.
  input.value = ''
}

const cancel = () => sending?.abort()
onScopeDispose(cancel)

const { isOverDropZone } = useDropZone(useTemplateRef<HTMLElement>('zone'), upload)
void draft.refreshQuietly()
useIntervalFn(() => isImporting.value && draft.refreshQuietly(), 500)
watch(isImporting, () => {
  if (!isImporting.value && draft.current?.feed && !failure.value) emit('imported', draft.current)
})
</script>

<template>
  <div class="space-y-4">
    <div ref="zone" class="space-y-3 rounded-[10px] border-2 border-dashed p-6 text-center" :class="isOverDropZone ? 'border-rail bg-rail-soft' : 'border-line-strong bg-card'">
      <div v-if="isBusy" class="mx-auto max-w-md space-y-3">
        <p>{{ stage }}</p>
        <progress :value="percent" max="100" :aria-label="stage" class="block h-3 w-full accent-rail" />
        <UiButton v-if="!isImporting" @click="cancel">{{ $t('c.ui.cancel') }}</UiButton>
      </div>
      <template v-else>
        <Upload class="mx-auto size-8 text-muted" aria-hidden="true" />
        <p class="mx-auto max-w-xl">{{ $t('c.catalog.feed.accepted') }}</p>
        <label
          class="inline-flex min-h-11 cursor-pointer items-center rounded-[9px] bg-rail px-4 font-medium text-white outline-offset-2 outline-rail has-focus-visible:outline-3 has-disabled:bg-line has-disabled:text-ink"
        >
          {{ $t('c.catalog.feed.choose') }}
          <input type="file" multiple accept=".zip,.csv,.tsv,.txt,.xlsx,.toml" :disabled="!mayUpload" class="sr-only" @change="choose" />
        </label>
        <UiSelect v-model="encoding" :label="$t('c.catalog.feed.encoding')" :options="encodings" class="mx-auto max-w-56 text-start" />
        <FormField v-model="agencies" :label="$t('c.catalog.feed.agencies')" :hint="$t('c.catalog.feed.agenciesHint', { all: 'all' })" multiline rows="1" class="mx-auto max-w-md text-start" />
        <CheckField
          v-if="store.settings?.has_trains"
          v-model="replacesAll"
          :label="$t('c.catalog.feed.replaceAll')"
          :hint="$t('c.catalog.feed.replaceAllHint')"
          class="mx-auto max-w-md text-start"
        />
      </template>
    </div>
    <template v-if="!isBusy">
      <UiNotice v-if="isTooLarge" tone="danger">{{ $t('c.catalog.feed.tooLarge', { size: archiveBytesMax / 2 ** 20 }) }}</UiNotice>
      <FeedFailure v-else-if="problem" :problem="problem" />
      <FeedFailure v-else-if="failure" :failure="failure" />
      <FeedReport v-if="draft.current?.feed?.report" :draft-id="draft.current.id" :format="draft.current.feed.format" :report="draft.current.feed.report" />
    </template>
  </div>
</template>

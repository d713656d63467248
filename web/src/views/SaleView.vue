<script setup lang="ts">
import { computed } from 'vue'
import { url } from '@/api/client'
import { api } from '@/api/endpoints'
import { useLoad } from '@/composables/useLoad'
import EntryCard from '@/features/sale/EntryCard.vue'
import { useEntry } from '@/features/sale/useEntry'
import { instantText } from '@/i18n/format'
import { useDraftStore } from '@/stores/draft'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiEmpty from '@/ui/UiEmpty.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'

const { id } = defineProps<{ id: string }>()
const settings = useSettingsStore()
const draft = useDraftStore()

const { data: sales, problem: notLoaded, load } = useLoad(() => api.sales())
const { entry, problem, offline, pending, ask, enter } = useEntry(id)
void load()
void ask()

const sale = computed(() => sales.value?.find(({ sale_id }) => sale_id === id))
const at = (instant: string) => instantText(instant, settings.settings?.zone)
const mayEnter = computed(() => !entry.value || entry.value.status === 'passed')
</script>

<template>
  <div class="mx-auto max-w-2xl space-y-5">
    <h1 class="text-3xl font-semibold tracking-tight">{{ sale?.name ?? $t('sale.heading') }}</h1>
    <UiProblem v-if="notLoaded" :problem="notLoaded" :retry="load" />
    <UiLoading v-else-if="!sales" :label="$t('common.loading')" :rows="2" />
    <UiEmpty v-else-if="!sale || sale.phase === 'over'" :heading="$t('sale.heading')" :text="$t('sale.over')">
      <RouterLink to="/" class="mt-4 inline-flex min-h-11 items-center text-rail underline underline-offset-4">{{ $t('app.search') }}</RouterLink>
    </UiEmpty>
    <template v-else>
      <section class="card p-5 sm:p-8">
        <EntryCard v-if="entry" :sale="sale" :entry="entry" @over="ask" />
        <p v-else-if="sale.phase === 'announced'" class="text-lg">{{ $t('sale.announced', { time: at(sale.doors_at) }) }}</p>
        <p v-else class="text-lg">
          {{ sale.phase === 'gathering' ? $t('sale.gathering', { time: at(sale.opens_at) }) : $t('sale.open') }}
        </p>
        <UiButton v-if="mayEnter" variant="primary" class="mt-6 min-h-13 w-full text-lg" :pending="pending" @click="enter">
          {{ $t('sale.enter') }}
        </UiButton>
        <RouterLink
          v-if="entry?.status === 'admitted'"
          :to="draft.chosen ? { name: 'book' } : { name: 'search' }"
          class="mt-6 flex min-h-13 items-center justify-center rounded-[9px] bg-rail px-4 text-lg font-medium text-white hover:bg-rail-deep"
        >
          {{ $t('sale.choose') }}
        </RouterLink>
        <UiProblem v-if="problem" :problem="problem" class="mt-4" />
        <UiNotice v-if="offline" tone="warn" class="mt-4">{{ $t('sale.offline') }}</UiNotice>
      </section>
      <details v-if="entry" class="px-1 text-muted">
        <summary class="flex min-h-11 cursor-pointer items-center text-rail">{{ $t('sale.fair') }}</summary>
        <p>{{ $t('sale.fairText', { person: entry.person }) }}</p>
        <a :href="url('/sales/{id}/record', { path: { id } })" class="inline-flex min-h-11 items-center text-rail underline underline-offset-4">
          {{ $t('sale.record') }}
        </a>
      </details>
    </template>
  </div>
</template>

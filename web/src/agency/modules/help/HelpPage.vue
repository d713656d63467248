<script setup lang="ts">
import { computed, ref } from 'vue'
import { ExternalLink } from 'lucide-vue-next'
import { serverNow } from '@/api/clock'
import { useResource } from '@/console/composables/useResource'
import { useUrlState } from '@/console/composables/useUrlState'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import EmptyState from '@/console/ui/EmptyState.vue'
import FormField from '@/console/ui/FormField.vue'
import TabView from '@/console/ui/TabView.vue'
import { locale } from '@/i18n'
import { useSettingsStore } from '@/stores/settings'
import { listOwnOffices } from '../offices/api'
import { search, topics, type Articles } from './articles'
import en from './content/en'
import zh from './content/zh'
import HelpArticle from './HelpArticle.vue'
import { samplesFor } from './samples'

const settings = useSettingsStore()
const state = useUrlState({ topic: 'guide' })
// Not in the address: people paste passengers' names into any search box.
const query = ref('')

const isAgencyOnly = computed(() => settings.settings?.agency_only === true)
const articles = computed((): Articles => ({ en, zh })[locale.value])
// The built-in host sells rail tickets only.
const shownTopics = computed(() => topics.filter((each) => each !== 'host' || !isAgencyOnly.value))
const topic = computed({
  get: () => shownTopics.value.find((each) => each === state.topic) ?? 'guide',
  set: (chosen) => (state.topic = chosen),
})
const found = computed(() => search(shownTopics.value.flatMap((each) => articles.value[each]), query.value))
const offices = useResource(listOwnOffices)
const isAir = computed(() => isAgencyOnly.value || offices.data?.some(({ kind }) => kind === 'air') === true)
const samples = computed(() => samplesFor(location.origin, isAir.value, serverNow()))
</script>

<template>
  <ConsolePage class="max-w-5xl">
    <template #actions>
      <a href="/api" target="_blank" rel="noopener" class="link inline-flex min-h-11 items-center gap-1">
        {{ $t('c.ui.apiReference') }}<ExternalLink class="size-4" aria-hidden="true" />
      </a>
    </template>
    <FormField v-model="query" type="search" :label="$t('a.help.search')" :placeholder="$t('a.help.searchExample')" />
    <p role="status" class="text-muted" :class="{ 'sr-only': !query.trim() }">{{ query.trim() && $t('a.help.found', { count: found.length }) }}</p>
    <template v-if="query.trim()">
      <HelpArticle v-for="article in found" :key="article.title" :article="article" :samples="samples" />
      <EmptyState v-if="!found.length" :heading="$t('a.help.notFound')" :text="$t('a.help.notFoundText')" />
    </template>
    <TabView v-else v-model="topic" :label="$t('a.help.topicList')" :tabs="shownTopics.map((value) => ({ value, text: $t(`a.help.topics.${value}`) }))">
      <HelpArticle v-for="article in articles[topic]" :key="article.title" :article="article" :samples="samples" />
    </TabView>
  </ConsolePage>
</template>

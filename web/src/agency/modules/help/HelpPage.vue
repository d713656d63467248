<script setup lang="ts">
import { computed, ref } from 'vue'
import { ExternalLink } from '@lucide/vue'
import { serverNow } from '@/api/clock'
import { useResource } from '@/console/composables/useResource'
import { useUrlState } from '@/console/composables/useUrlState'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import EmptyState from '@/console/ui/EmptyState.vue'
import FormField from '@/console/ui/FormField.vue'
import TabView from '@/console/ui/TabView.vue'
import { locale } from '@/i18n'
import { hasRail } from '../../shared/rail'
import { listOwnOffices } from '../offices/api'
import { apiExamplesFor } from './apiExamples'
import { search, topics, type Article, type Topic } from './articles'
import en from './content/en'
import zh from './content/zh'
import HelpArticle from './HelpArticle.vue'
import { samplesFor, travelDate } from './samples'

const state = useUrlState({ topic: 'guide' })
// Not in the address: people paste passengers' names into any search box.
const query = ref('')

const articlesOf = (name: Topic): Article[] => ({ en, zh })[locale.value][name].filter(({ isForRail }: Article) => !isForRail || hasRail())
const shownTopics = computed(() => topics.filter((each) => articlesOf(each).length))
const topic = computed({
  get: () => shownTopics.value.find((each) => each === state.topic) ?? 'guide',
  set: (chosen) => (state.topic = chosen),
})
const found = computed(() => search(shownTopics.value.flatMap(articlesOf), query.value))
const offices = useResource(listOwnOffices)
const isAir = computed(() => !hasRail() || offices.data?.some(({ kind }) => kind === 'air') === true)
const samples = computed(() => samplesFor(location.origin, isAir.value, serverNow()))
const examples = apiExamplesFor(location.origin, travelDate(serverNow()))

const jumpTo = (id = ''): void => document.getElementById(id)?.scrollIntoView()
</script>

<template>
  <ConsolePage class="max-w-5xl">
    <template v-if="hasRail()" #actions>
      <a href="/api" target="_blank" rel="noopener" class="link inline-flex min-h-11 items-center gap-1">
        {{ $t('a.help.openApi') }}<ExternalLink class="size-4" aria-hidden="true" />
      </a>
    </template>
    <FormField v-model="query" type="search" :label="$t('a.help.search')" :placeholder="$t('a.help.searchExample')" />
    <p role="status" class="text-muted" :class="{ 'sr-only': !query.trim() }">{{ query.trim() && $t('a.help.found', { count: found.length }) }}</p>
    <template v-if="query.trim()">
      <HelpArticle v-for="article in found" :key="article.title" :article="article" :samples="samples" :examples="examples" />
      <EmptyState v-if="!found.length" :heading="$t('a.help.notFound')" :text="$t('a.help.notFoundText')" />
    </template>
    <TabView v-else v-model="topic" :label="$t('a.help.topicList')" :tabs="shownTopics.map((value) => ({ value, text: $t(`a.help.topics.${value}`) }))">
      <nav v-if="topic === 'api'" :aria-label="$t('a.help.paths')" class="card grid grid-cols-2 p-2 sm:p-3 md:grid-cols-4">
        <template v-for="{ title, path, example } in articlesOf('api')" :key="title">
          <a v-if="path" :href="`#${example}`" class="rounded-lg p-2 hover:bg-rail-soft sm:px-3" @click.prevent="jumpTo(example)">
            <span class="block font-medium text-rail">{{ title }}</span>
            <span class="text-sm wrap-anywhere text-muted">{{ path }}</span>
          </a>
        </template>
      </nav>
      <HelpArticle v-for="article in articlesOf(topic)" :key="article.title" :article="article" :samples="samples" :examples="examples" />
    </TabView>
  </ConsolePage>
</template>

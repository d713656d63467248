<script setup lang="ts">
import { useRouter } from 'vue-router'
import GreenTrain from '@/features/search/GreenTrain.vue'
import SearchForm, { type Search } from '@/features/search/SearchForm.vue'
import { recentSearches, rememberSearch, type RecentSearch } from '@/features/search/recent'
import { placeName } from '@/i18n/placeName'
import { useSettingsStore } from '@/stores/settings'

const router = useRouter()
const store = useSettingsStore()
const recent = recentSearches()

function search({ from, to, date, changes }: Search) {
  rememberSearch({ from, to })
  void router.push({ name: 'journeys', query: { from: from.code, to: to.code, date, ...(changes ? { changes: '1' } : {}) } })
}

const again = ({ from, to }: RecentSearch) => search({ from, to, date: store.clampDate(undefined), changes: false })
</script>

<template>
  <div class="lg:pt-8">
    <h1 class="text-4xl font-semibold tracking-tight sm:text-5xl">{{ $t('search.heading') }}</h1>
    <p class="mt-2 mb-6 text-lg text-muted">{{ $t('search.intro') }}</p>
    <section class="card p-4 shadow-sm sm:p-6">
      <p v-if="store.settings && !store.settings.has_trains" class="text-lg" role="status">{{ $t('search.nothingOnSale') }}</p>
      <SearchForm v-else-if="store.settings" @search="search" />
      <div v-else class="h-24" role="status" :aria-label="$t('common.loading')" />
    </section>
    <section v-if="recent.length && store.settings?.has_trains" class="mt-8">
      <h2 class="mb-3 text-muted">{{ $t('search.recent') }}</h2>
      <ul class="flex flex-wrap gap-3">
        <li v-for="item in recent" :key="`${item.from.code}-${item.to.code}`">
          <button type="button" class="card flex min-h-12 items-center gap-3 px-4 font-medium hover:border-rail" @click="again(item)">
            {{ placeName(item.from) }}
            <span aria-hidden="true" class="h-px w-8 bg-line-strong" />
            {{ placeName(item.to) }}
          </button>
        </li>
      </ul>
    </section>
    <div class="mt-12 overflow-hidden sm:mt-20"><GreenTrain /></div>
  </div>
</template>

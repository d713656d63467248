<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import ModePicture from '@/features/search/ModePicture.vue'
import SearchForm from '@/features/search/SearchForm.vue'
import { oneAdult } from '@/features/search/party'
import { usePrivatePartyStore } from '@/features/search/privatePartyStore'
import { recentSearches, rememberSearch, type RecentSearch } from '@/features/search/recent'
import { tripParameters, wholeDay, type Trip } from '@/features/search/trip'
import { cardsTitle } from '@/features/shop/cardsTitle'
import { placeName } from '@/i18n/placeName'
import { useSettingsStore } from '@/stores/settings'

const router = useRouter()
const store = useSettingsStore()
const recent = recentSearches()
const isEmpty = computed(() => store.settings?.has_trains === false)

function search(trip: Trip): void {
  void router.push({ name: 'journeys', query: tripParameters(trip) })
}

function again({ from, to }: RecentSearch): void {
  rememberSearch({ from, to })
  usePrivatePartyStore().remember({})
  search({ from: from.code, to: to.code, outward: wholeDay(store.clampDate(undefined)), party: oneAdult(), changes: false })
}
</script>

<template>
  <div class="lg:pt-8">
    <h1 class="text-3xl font-semibold tracking-tight sm:text-5xl">{{ $t('search.heading') }}</h1>
    <p class="mt-1 mb-4 text-muted sm:mt-2 sm:mb-6 sm:text-lg">{{ $t('search.intro') }}</p>
    <section class="card p-4 shadow-sm sm:p-6">
      <p v-if="isEmpty" class="text-lg" role="status">{{ $t('search.nothingOnSale') }}</p>
      <SearchForm v-else @search="search" />
    </section>
    <RouterLink v-if="store.settings?.product_kinds?.some((kind) => kind === 'pass' || kind === 'gift_card')" to="/passes" class="mt-3 inline-flex min-h-11 items-center font-medium text-rail underline underline-offset-4">
      {{ $t(cardsTitle()!) }}
    </RouterLink>
    <section v-if="recent.length && !isEmpty" class="mt-8">
      <h2 class="mb-3 text-muted">{{ $t('search.recent') }}</h2>
      <ul class="flex flex-wrap gap-3">
        <li v-for="item in recent" :key="`${item.from.code}-${item.to.code}`">
          <button type="button" class="card flex min-h-12 items-center gap-3 px-4 py-1 text-start font-medium break-keep hover:border-rail" @click="again(item)">
            {{ placeName(item.from) }}
            <span aria-hidden="true" class="h-px w-6 shrink-0 bg-line-strong" />
            {{ placeName(item.to) }}
          </button>
        </li>
      </ul>
    </section>
    <div class="mt-12 overflow-hidden sm:mt-20"><ModePicture /></div>
  </div>
</template>

<script setup lang="ts">
// The list of help pages, followed by the terms and the privacy notice.
import { languageTag } from '@/i18n/languages'
import UiEmpty from '@/ui/UiEmpty.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { pathOf, readableText } from './pages'
import { useShopStore } from './store'

const store = useShopStore()
const row = 'flex min-h-13 items-center justify-between gap-4 px-4 py-2 font-medium -outline-offset-3 hover:bg-rail-soft sm:px-6'
const chevron = 'after:size-2 after:shrink-0 after:rotate-45 after:border-e-2 after:border-t-2 after:border-muted'
</script>

<template>
  <div class="mx-auto max-w-3xl space-y-4">
    <h1 class="text-2xl font-semibold">{{ $t('help.heading') }}</h1>
    <template v-if="!store.shop">
      <UiProblem v-if="store.problem" :problem="store.problem" :retry="store.load" />
      <UiLoading v-else :label="$t('help.loading')" :rows="1" />
    </template>
    <ul v-else-if="store.helpPages.length" class="card divide-y divide-line overflow-hidden">
      <li v-for="{ slug, title } in store.helpPages" :key="slug">
        <RouterLink :to="pathOf(slug)" :lang="languageTag(readableText(title).language)" class="wrap-anywhere" :class="[row, chevron]">{{ readableText(title).text }}</RouterLink>
      </li>
    </ul>
    <UiEmpty v-else :heading="$t('help.empty')" />
    <ul v-if="store.legalPages.length" class="card divide-y divide-line overflow-hidden">
      <li v-for="slug in store.legalPages" :key="slug">
        <RouterLink :to="pathOf(slug)" :class="[row, chevron]">{{ $t(`help.${slug}`) }}</RouterLink>
      </li>
    </ul>
  </div>
</template>

<script setup lang="ts">
import { cardsTitle } from '@/features/shop/cardsTitle'
import { pathOf } from '@/features/shop/pages'
import { useShopStore } from '@/features/shop/store'
import ThemeSwitch from './ThemeSwitch.vue'

const store = useShopStore()
const link = 'inline-flex min-h-9 items-center underline underline-offset-4 hover:text-rail'
</script>

<template>
  <footer class="border-t border-line py-5 text-sm text-muted print:hidden">
    <div class="mx-auto flex max-w-6xl flex-wrap items-center gap-x-6 gap-y-2 px-4 sm:px-6">
      <p class="min-h-5 min-w-0 font-medium wrap-anywhere max-md:w-full md:me-auto">{{ store.shop?.name && store.name }}</p>
      <nav :aria-label="$t('app.footerNavigation')" class="flex flex-wrap gap-x-5 max-md:me-auto">
        <RouterLink v-if="cardsTitle()" to="/passes" :class="link">{{ $t(cardsTitle()!) }}</RouterLink>
        <RouterLink v-if="store.helpPages.length" to="/help" :class="link">{{ $t('help.heading') }}</RouterLink>
        <RouterLink v-for="slug in store.legalPages" :key="slug" :to="pathOf(slug)" :class="link">{{ $t(`help.${slug}`) }}</RouterLink>
        <a href="/api" :class="link">{{ $t('app.api') }}</a>
      </nav>
      <ThemeSwitch />
    </div>
  </footer>
</template>

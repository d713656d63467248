<script setup lang="ts">
import AccountMenu from '@/features/account/AccountMenu.vue'
import OrdersLink from '@/features/notice/OrdersLink.vue'
import ShopBrand from '@/features/shop/ShopBrand.vue'
import { useShopStore } from '@/features/shop/store'
import LanguageMenu from './LanguageMenu.vue'
import SandboxWarning from './SandboxWarning.vue'

const store = useShopStore()
</script>

<template>
  <header class="bg-header text-on-header print:hidden">
    <a href="#main" class="sr-only focus:not-sr-only focus:absolute focus:z-20 focus:m-1 focus:rounded focus:bg-white focus:p-2 focus:text-ink">
      {{ $t('app.skip') }}
    </a>
    <div class="mx-auto flex h-12 max-w-6xl items-center gap-1 ps-3 pe-2 sm:h-16 sm:gap-4 sm:px-5">
      <!-- It waits for the operator's name, so that the default does not flash. -->
      <RouterLink v-if="store.shop || store.problem" to="/" class="flex min-h-11 min-w-0 items-center rounded px-1 focus-visible:-outline-offset-2 focus-visible:outline-on-header">
        <ShopBrand :name="store.name" :logo="store.shop?.appearance.images.logo" :color="store.shop?.appearance.color" />
      </RouterLink>
      <nav :aria-label="$t('app.navigation')" class="ms-auto flex shrink-0 items-center whitespace-nowrap max-sm:text-sm sm:gap-2">
        <OrdersLink />
        <AccountMenu />
        <LanguageMenu />
      </nav>
    </div>
    <div class="h-[3px] bg-[var(--header-stripe,var(--color-stripe))]" />
    <SandboxWarning />
  </header>
</template>

<style>
/* A control in the header. Only the text colour is sure to stand out from the operator's colour. */
.on-rail:focus-visible {
  outline-color: var(--color-on-header);
  outline-offset: -2px;
}

@media (hover: hover) {
  .on-rail:hover {
    background: none;
    text-decoration: underline;
    text-underline-offset: 6px;
  }
}
</style>

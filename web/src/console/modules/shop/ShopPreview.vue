<script setup lang="ts">
// The shop's header and controls in both modes, and its app icon.
import ShopBrand from '@/features/shop/ShopBrand.vue'
import type { ShopImage } from '@/features/shop/api'
import type { ColorTokens, Palette } from './api'

const props = defineProps<{ name: string; logo?: ShopImage; palette: Palette; hasColor: boolean }>()

const modes = ['light', 'dark'] as const
// The console itself may be in dark mode, which no class undoes.
const lightSurfaces = { '--color-white': '#fff', '--color-paper': '#f6f4ee' }

const variablesOf = (tokens: ColorTokens): Record<string, string> => ({
  ...Object.fromEntries(Object.entries(tokens).map(([name, value]) => [`--color-${name}`, value])),
  ...(props.hasColor && { '--header-mark': tokens['on-header'], '--color-stripe': tokens['rail'] }),
})
</script>

<template>
  <div class="space-y-4">
    <figure v-for="mode in modes" :key="mode">
      <figcaption class="mb-1 text-sm text-muted">{{ $t(`common.theme.${mode}`) }}</figcaption>
      <div class="overflow-hidden rounded-lg border border-line bg-paper" :class="mode" :data-preview="mode" :style="[variablesOf(palette[mode]), mode === 'light' ? lightSurfaces : {}]">
        <div class="flex h-16 items-center justify-between gap-4 border-b-3 border-stripe bg-header px-4 text-on-header">
          <ShopBrand :name="name" :logo="logo" :color="hasColor ? palette.color : null" />
          <span class="shrink-0">{{ $t('app.orders') }}</span>
        </div>
        <div class="flex flex-wrap items-center gap-4 p-4">
          <span class="rounded-[9px] bg-rail px-4 py-2 font-medium text-white">{{ $t('app.search') }}</span>
          <span class="rounded-[9px] border border-rail bg-rail-soft px-4 py-2 text-rail-deep">08:30</span>
          <span class="link">{{ $t('help.heading') }}</span>
        </div>
      </div>
    </figure>
    <figure>
      <figcaption class="mb-1 text-sm text-muted">{{ $t('c.shop.appearance.icon') }}</figcaption>
      <div v-if="logo" class="size-20 rounded-[22%] border border-line p-2.5" :style="{ background: palette.color }">
        <img :src="logo.url" alt="" class="size-full object-contain" />
      </div>
      <img v-else src="/icons/icon_192.png" alt="" class="size-20" />
    </figure>
  </div>
</template>

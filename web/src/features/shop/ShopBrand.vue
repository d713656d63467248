<script setup lang="ts">
// The operator's logo and name, for a header.
import { computed } from 'vue'
import LogoMark from '@/app/LogoMark.vue'
import type { ShopImage } from './api'

const props = defineProps<{ name: string; logo?: ShopImage; color?: string | null }>()

const ratio = computed(() => (props.logo ? props.logo.width / props.logo.height : 1))
</script>

<template>
  <span class="flex min-w-0 items-center gap-1.5 sm:gap-2.5">
    <!-- The logo was chosen for the operator's colour, so it keeps that ground when the header turns dark. -->
    <img
      v-if="logo"
      :src="logo.url"
      alt=""
      :width="Math.round(32 * ratio)"
      height="32"
      class="h-8 max-w-44 min-w-0 rounded object-contain dark:bg-(--logo-ground) dark:p-0.5"
      :class="{ 'shrink-0': ratio < 2 }"
      :style="{ '--logo-ground': color ?? 'transparent' }"
    />
    <LogoMark v-else class="size-7 shrink-0 sm:size-8" />
    <!-- A wide logo usually spells the name, and a phone has room for only one of them. -->
    <span class="line-clamp-2 text-sm leading-tight font-semibold wrap-break-word sm:text-lg" :class="{ 'max-sm:sr-only': ratio >= 2 }">{{ name }}</span>
  </span>
</template>

<script setup lang="ts">
// A page: its heading, which is the route's title by default, its actions and its content.
import { ChevronLeft } from '@lucide/vue'
import { useRoute, type RouteLocationRaw } from 'vue-router'

defineProps<{ heading?: string; description?: string; back?: { to: RouteLocationRaw; text: string } }>()

const route = useRoute()
</script>

<template>
  <div class="space-y-4 neutral:space-y-6">
    <div class="flex flex-wrap items-end justify-between gap-x-6 gap-y-3">
      <div class="min-w-0">
        <RouterLink v-if="back" :to="back.to" class="-ms-1 inline-flex min-h-7 items-center text-muted hover:text-rail print:hidden">
          <ChevronLeft class="size-4" aria-hidden="true" />{{ back.text }}
        </RouterLink>
        <div class="flex flex-wrap items-center gap-x-3 gap-y-1">
          <h1 class="text-2xl font-semibold tracking-tight wrap-anywhere neutral:sm:text-[2rem]">{{ heading ?? $t(route.meta.title ?? 'c.ui.name') }}</h1>
          <slot name="tags" />
        </div>
        <p v-if="description" class="mt-0.5 max-w-3xl text-muted neutral:mt-1.5">{{ description }}</p>
      </div>
      <div v-if="$slots['actions']" class="flex flex-wrap gap-2 print:hidden"><slot name="actions" /></div>
    </div>
    <slot />
  </div>
</template>

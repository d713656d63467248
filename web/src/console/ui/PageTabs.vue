<script setup lang="ts">
// Links between sibling pages that look like tabs. Pages that the user may not open are left out.
import { computed, onMounted, useTemplateRef } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useAccessStore } from '@/stores/access'
import { centreTab } from './centreTab'

const { paths } = defineProps<{ label: string; paths: readonly string[] }>()

const route = useRoute()
const router = useRouter()
const access = useAccessStore()
const pages = computed(() => paths.map((path) => router.resolve(path)).filter(({ meta }) => !meta.needs || access.may(meta.needs)))
const bar = useTemplateRef<HTMLElement>('bar')

onMounted(() => centreTab(bar.value))
</script>

<template>
  <nav v-if="pages.length > 1" ref="bar" :aria-label="label" class="relative flex gap-1 overflow-x-auto shadow-[inset_0_-1px_0_var(--color-line)] print:hidden">
    <RouterLink
      v-for="{ path, fullPath, meta } in pages"
      :key="path"
      :to="fullPath"
      :aria-current="path === route.path ? 'page' : undefined"
      class="flex min-h-11 items-center border-b-2 border-transparent px-3 whitespace-nowrap text-muted -outline-offset-3 hover:text-ink aria-[current=page]:border-rail aria-[current=page]:font-semibold aria-[current=page]:text-ink"
    >
      {{ $t(meta.title ?? 'c.ui.name') }}
    </RouterLink>
  </nav>
</template>

<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { ChevronDown, ChevronRight } from '@lucide/vue'
import BrandMark from './BrandMark.vue'
import SidebarGroups from './SidebarGroups.vue'
import { useNavigation } from './useNavigation'

const { groups, moreGroups, current } = useNavigation()

const isCurrentFolded = computed(() => moreGroups.value.some(({ entries }) => entries.some(({ path }) => path === current.value)))
const showsMore = ref(isCurrentFolded.value)
watch(isCurrentFolded, (now) => (showsMore.value = now))

// The button comes last, so what it opens would be below the window's edge.
async function toggleMore({ currentTarget }: Event) {
  showsMore.value = !showsMore.value
  await nextTick()
  if (showsMore.value) (currentTarget as HTMLElement).scrollIntoView({ block: 'start' })
}
</script>

<template>
  <nav :aria-label="$t('c.ui.navigation')" class="flex h-full flex-col border-line bg-sidebar text-on-sidebar neutral:border-e">
    <BrandMark class="h-14 shrink-0 border-b-2 border-stripe px-4 neutral:mt-2 neutral:border-0" />
    <div class="grow overflow-y-auto px-2 pb-4 [scrollbar-color:var(--color-sidebar-muted)_transparent] [scrollbar-width:thin] neutral:px-3">
      <SidebarGroups :groups="groups" :current="current" />
      <template v-if="moreGroups.length">
        <button
          type="button"
          :aria-expanded="showsMore"
          class="mt-3 flex min-h-8 w-full items-center gap-2.5 rounded-md px-2 -outline-offset-2 outline-sidebar-focus hover:bg-on-sidebar/8 pointer-coarse:min-h-11"
          @click.stop="toggleMore"
        >
          <component :is="showsMore ? ChevronDown : ChevronRight" class="size-4 shrink-0" aria-hidden="true" />
          {{ $t('c.ui.more') }}
        </button>
        <SidebarGroups v-if="showsMore" :groups="moreGroups" :current="current" />
      </template>
    </div>
  </nav>
</template>

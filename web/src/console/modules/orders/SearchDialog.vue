<script setup lang="ts">
import { nextTick, useTemplateRef, watch } from 'vue'
import { useRouter } from 'vue-router'
import { ListboxContent, ListboxFilter, ListboxGroup, ListboxGroupLabel, ListboxItem, ListboxRoot } from 'reka-ui'
import UiDialog from '@/ui/UiDialog.vue'
import UiProblem from '@/ui/UiProblem.vue'
import OrderStatusTag from './OrderStatusTag.vue'
import { handedOverSearch } from './searchHandover'
import { useGlobalSearch, type SearchHit } from './useGlobalSearch'

const emit = defineEmits<{ close: [] }>()

const router = useRouter()
const { text, groups, isSearching, isIncomplete, problem, searchNow } = useGlobalSearch()
const listbox = useTemplateRef<{ highlightFirstItem: () => void; highlightedElement: HTMLElement | null }>('listbox')

watch(groups, () => listbox.value?.highlightFirstItem(), { flush: 'post' })

async function open({ to, isMore }: SearchHit) {
  const searched = text.value
  emit('close')
  // The dialog gives the focus back before the new page takes it.
  await nextTick()
  await router.push(to)
  if (isMore) handedOverSearch.value = searched
}

// A scanner presses Enter before there are results. A single result is then opened.
async function searchOnEnter(event: KeyboardEvent) {
  if (event.isComposing) return
  const first = groups.value[0]?.hits[0]
  // The list highlights it a moment after it appears.
  if (first && !listbox.value?.highlightedElement?.isConnected) return open(first)
  if (first || !isSearching.value) return
  event.stopPropagation()
  await searchNow()
  const [only, ...others] = groups.value.flatMap(({ hits }) => hits)
  if (only && !others.length && !isSearching.value) await open(only)
}
</script>

<template>
  <UiDialog :heading="$t('c.orders.global.label')" class="mt-[8dvh]! w-[min(40rem,calc(100vw-2rem))]!" @close="emit('close')">
    <ListboxRoot ref="listbox" highlight-on-hover @keydown.enter.capture="searchOnEnter">
      <ListboxFilter v-model="text" autofocus :aria-label="$t('c.orders.global.label')" :placeholder="$t('c.orders.global.placeholder')" autocomplete="off" class="control" />
      <ListboxContent v-if="groups.length" :aria-label="$t('c.orders.search.results')" class="mt-2 max-h-[50dvh] overflow-y-auto" tabindex="0">
        <ListboxGroup v-for="{ name, hits } in groups" :key="name">
          <ListboxGroupLabel class="px-3 pt-2 pb-1 text-sm font-medium text-muted">{{ $t(`c.orders.global.groups.${name}`) }}</ListboxGroupLabel>
          <ListboxItem v-for="hit in hits" :key="hit.to" :value="`${name} ${hit.to}`" class="menu-item" @select.prevent="open(hit)">
            <span class="max-w-full shrink-0 truncate font-medium" :class="{ 'font-mono': hit.status }">{{ hit.title }}</span>
            <span class="min-w-0 grow truncate text-sm text-muted">{{ hit.detail }}</span>
            <OrderStatusTag v-if="hit.status" :status="hit.status" />
          </ListboxItem>
        </ListboxGroup>
      </ListboxContent>
    </ListboxRoot>
    <UiProblem :problem="problem" :retry="searchNow" class="mt-3" />
    <p role="status" :aria-busy="isSearching" class="mt-3 text-sm text-muted">
      <template v-if="isSearching">{{ $t('c.orders.global.searching') }}</template>
      <template v-else>
        <strong v-if="!groups.length && !problem" class="block text-base font-medium text-ink">{{ $t('c.orders.global.none') }}</strong>
        {{ $t(isIncomplete ? 'c.orders.behind' : 'c.orders.global.hint') }}
      </template>
    </p>
  </UiDialog>
</template>

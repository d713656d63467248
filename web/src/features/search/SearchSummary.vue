<script setup lang="ts">
import { ref } from 'vue'
import type { Station } from '@/api/types'
import { dayText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import { rememberSearch } from './recent'
import SearchForm, { type Search } from './SearchForm.vue'

defineProps<{ from: Station | undefined; to: Station | undefined; date: string; changes: boolean }>()
const emit = defineEmits<{ search: [{ from: string; to: string; date: string; changes: boolean }] }>()

const store = useSettingsStore()
const editing = ref(false)

function search({ from, to, date, changes }: Search) {
  editing.value = false
  rememberSearch({ from, to })
  emit('search', { from: from.code, to: to.code, date, changes })
}
</script>

<template>
  <div>
    <div class="flex flex-wrap items-end justify-between gap-x-4 gap-y-2">
      <div>
        <h1 class="text-2xl font-semibold tracking-tight sm:text-3xl">
          <template v-if="from && to">{{ $t('journey.heading', { from: placeName(from), to: placeName(to) }) }}</template>
          <span v-else>&nbsp;</span>
        </h1>
        <p class="text-muted">
          <template v-if="from && to && (placeName(from) !== from.name || placeName(to) !== to.name)">{{ from.name }} – {{ to.name }} · </template>
          {{ date && dayText(date, 'long') }}
        </p>
      </div>
      <UiButton v-if="store.settings && from && to" :aria-expanded="editing" @click="editing = !editing">
        {{ editing ? $t('common.cancel') : $t('search.change') }}
      </UiButton>
    </div>
    <div v-if="editing && from && to" class="card mt-4 p-4">
      <SearchForm :initial="{ from, to, date, changes }" @search="search" />
    </div>
  </div>
</template>

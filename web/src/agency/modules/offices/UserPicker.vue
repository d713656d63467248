<script setup lang="ts">
// Tick boxes for users, with a search. Those who are ticked stay in view when the search changes.
import { computed, ref } from 'vue'
import { refDebounced } from '@vueuse/core'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import FormField from '@/console/ui/FormField.vue'
import { findMembers } from './api'

const props = defineProps<{ except: string[]; error?: string }>()
const ticked = defineModel<string[]>({ required: true })

const shownMax = 200
const typed = ref('')
const query = refDebounced(typed, 200)
const found = useResource((signal) => findMembers(query.value.trim(), shownMax, signal), { watch: query })
const users = computed(() => {
  const offered = found.data?.members.map(({ user }) => user).filter((user) => !props.except.includes(user)).sort() ?? []
  return [...ticked.value.filter((user) => !offered.includes(user)), ...offered]
})
</script>

<template>
  <div class="space-y-2">
    <FormField v-model="typed" :label="$t('a.offices.grants.findUser')" :error="error" type="search" autocomplete="off" autocapitalize="none" @keydown.enter.prevent />
    <AsyncContent v-slot="{ data }" :of="found">
      <fieldset v-if="users.length > 0" class="grid max-h-48 gap-x-4 overflow-y-auto rounded-lg border border-line px-3 py-1 sm:grid-cols-2">
        <legend class="sr-only">{{ $t('a.offices.users') }}</legend>
        <label v-for="user in users" :key="user" class="flex min-h-9 items-center gap-2 wrap-anywhere">
          <input v-model="ticked" type="checkbox" :value="user" class="size-4 shrink-0 accent-rail" />{{ user }}
        </label>
      </fieldset>
      <p v-else class="text-muted">
        {{ $t('a.offices.grants.nobody') }}
        <RouterLink to="/users" class="link">{{ $t('a.offices.grants.toUsers') }}</RouterLink>
      </p>
      <p v-if="data.next" class="text-sm text-muted">{{ $t('a.offices.grants.more') }}</p>
    </AsyncContent>
  </div>
</template>

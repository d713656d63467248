<script setup lang="ts">
import { useSettingsStore } from '@/stores/settings'

const store = useSettingsStore()
defineEmits<{ fill: [{ username: string; password: string }] }>()
</script>

<template>
  <div v-if="store.settings?.demo && store.settings.demo_accounts.length" class="border-t border-line pt-4">
    <p class="mb-2 text-sm text-muted">{{ $t('account.demoHint') }}</p>
    <ul class="space-y-1">
      <li v-for="account in store.settings.demo_accounts" :key="account.username">
        <button
          type="button"
          :aria-label="$t('account.fillDemo', { name: `${account.username} ${account.password}` })"
          class="flex min-h-11 w-full items-center justify-between gap-3 rounded-lg border border-line px-3 hover:border-rail"
          @click="$emit('fill', account)"
        >
          <span class="font-medium">{{ account.username }}</span>{{ ' ' }}
          <code class="text-sm text-muted">{{ account.password }}</code>
        </button>
      </li>
    </ul>
  </div>
</template>

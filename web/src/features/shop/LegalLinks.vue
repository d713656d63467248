<script setup lang="ts">
// The sentence that goes beside a submit button. Its links open a new tab, so that the form is not lost.
import { computed } from 'vue'
import { pathOf } from './pages'
import { useShopStore } from './store'

const store = useShopStore()
const sentence = computed(() => (store.legalPages.length > 1 ? 'both' : store.legalPages[0]))
</script>

<template>
  <p v-if="sentence" class="text-sm text-muted">
    <template v-for="(part, index) in $t(`help.consent.${sentence}`).split(/[[\]]/)" :key="index">
      <a v-if="index % 2" :href="pathOf(store.legalPages[(index - 1) / 2] ?? '')" target="_blank" class="text-rail underline underline-offset-2" :title="$t('help.newTab')">{{ part }}</a>
      <template v-else>{{ part }}</template>
    </template>
  </p>
</template>

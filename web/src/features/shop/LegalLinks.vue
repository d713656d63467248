<script setup lang="ts">
// The sentence that goes beside a submit button. Its links open a new tab, so that the form is not lost.
import { computed } from 'vue'
import { pathOf } from './pages'
import { useShopStore } from './store'

const store = useShopStore()
const sentence = computed(() => (store.legalPages.length > 1 ? 'both' : store.legalPages[0]))
// The placeholders become marks, which the template replaces with links.
const marks = { terms: '{terms}', privacy: '{privacy-notice}' }
const mark = /\{(terms|privacy-notice)\}/
</script>

<template>
  <p v-if="sentence" class="text-sm text-muted">
    <template v-for="(part, index) in $t(`help.consent.${sentence}`, marks).split(mark)" :key="index">
      <a v-if="index % 2" :href="pathOf(part)" target="_blank" class="text-rail underline underline-offset-2" :title="$t('help.newTab')">{{ $t(`help.consentLinks.${part}`) }}</a>
      <template v-else>{{ part }}</template>
    </template>
  </p>
</template>

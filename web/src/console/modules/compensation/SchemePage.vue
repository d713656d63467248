<script setup lang="ts">
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import ConsolePage from '../../ui/ConsolePage.vue'
import PageTabs from '../../ui/PageTabs.vue'
import { compensationApi, pages } from './api'
import SchemeEditor from './SchemeEditor.vue'

const settings = useResource(compensationApi.settings)
</script>

<template>
  <ConsolePage :description="$t('c.compensation.schemeDescription')">
    <PageTabs :label="$t('c.compensation.title')" :paths="pages" />
    <AsyncContent v-slot="{ data }" :of="settings"><SchemeEditor :settings="data" /></AsyncContent>
  </ConsolePage>
</template>

<script setup lang="ts">
import ConsolePage from '../../../ui/ConsolePage.vue'
import DraftBar from '../DraftBar.vue'
import FeedUpload from '../FeedUpload.vue'
</script>

<template>
  <ConsolePage :description="$t('c.catalog.feed.description')" :back="{ to: '/catalog', text: $t('c.catalog.draft.title') }">
    <DraftBar />
    <FeedUpload />
  </ConsolePage>
</template>

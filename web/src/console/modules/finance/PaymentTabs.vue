<script setup lang="ts">
import PageTabs from '../../ui/PageTabs.vue'

const paths = ['/payouts', '/payouts/disputes', '/payouts/failed-payments', '/payouts/provider-errors']
</script>

<template>
  <PageTabs :label="$t('c.finance.tabs')" :paths="paths" />
</template>

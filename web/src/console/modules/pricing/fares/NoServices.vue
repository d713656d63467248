<script setup lang="ts">
import EmptyState from '@/console/ui/EmptyState.vue'
import LinkButton from '@/console/ui/LinkButton.vue'
</script>

<template>
  <EmptyState class="card" :heading="$t('c.pricing.noServices')" :text="$t('c.pricing.noServicesText')">
    <LinkButton to="/catalog/services">{{ $t('c.pricing.toServices') }}</LinkButton>
  </EmptyState>
</template>

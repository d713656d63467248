<script setup lang="ts">
defineProps<{ reference: string }>()
</script>

<template>
  <p>
    <RouterLink :to="{ path: '/disruptions', query: { reference } }" class="link">{{ $t('a.disruptions.superseded') }}</RouterLink>
  </p>
</template>

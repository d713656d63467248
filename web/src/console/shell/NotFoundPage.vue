<script setup lang="ts">
import UiEmpty from '@/ui/UiEmpty.vue'
</script>

<template>
  <h1 class="sr-only">{{ $t('c.ui.notFound') }}</h1>
  <UiEmpty :heading="$t('c.ui.notFound')">
    <RouterLink to="/" class="link">{{ $t('c.ui.home') }}</RouterLink>
  </UiEmpty>
</template>

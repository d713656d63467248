<script setup lang="ts">
import UiEmpty from '@/ui/UiEmpty.vue'
</script>

<template>
  <UiEmpty whole-page :heading="$t('notFound.heading')" :text="$t('notFound.text')">
    <RouterLink to="/" class="mt-4 inline-flex min-h-11 items-center text-rail underline underline-offset-4">
      {{ $t('notFound.home') }}
    </RouterLink>
  </UiEmpty>
</template>

<script setup lang="ts">
// Tells a station from another of its name.
import { placeName } from '@/i18n/placeName'

defineProps<{ place: { near?: string; near_en?: string; address?: string } }>()
</script>

<template>
  <span v-if="place.near" class="font-normal text-muted">
    {{ place.address ?? $t('journey.near', { place: placeName({ name: place.near, name_en: place.near_en ?? place.near }) }) }}
  </span>
</template>

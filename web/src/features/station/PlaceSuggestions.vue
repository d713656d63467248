<script setup lang="ts">
import type { PlaceMatch } from '@/api/types'
import { placeName } from '@/i18n/placeName'
import UiButton from '@/ui/UiButton.vue'
import NamesakeHint from './NamesakeHint.vue'

// Buttons for the places that a search may have meant.
defineProps<{ places: readonly PlaceMatch[] }>()
defineEmits<{ choose: [PlaceMatch] }>()
</script>

<template>
  <div role="group" :aria-label="$t('search.didYouMean')" class="flex flex-wrap items-center gap-3">
    <span class="text-muted">{{ $t('search.didYouMean') }}</span>
    <UiButton v-for="place in places" :key="place.code" @click="$emit('choose', place)">
      {{ placeName(place) }}
      <NamesakeHint :place="place" />
      <!-- Different Chinese names can be spelled alike in English. -->
      <span v-if="placeName(place) !== place.name" class="font-normal text-muted">{{ place.name }}</span>
    </UiButton>
  </div>
</template>

<script setup lang="ts">
// The extras of one rail passenger. Choosing one again adds another of it.
import { computed } from 'vue'
import ActionMenu from '@/console/ui/ActionMenu.vue'
import RemoveButton from './RemoveButton.vue'
import { useRailOffers } from './useRailOffers'

const chosen = defineModel<string[]>({ required: true })
const offers = useRailOffers()

const extrasMax = 16
const actions = computed(() => offers.extras.map(({ value, text }) => ({ text, disabled: chosen.value.length >= extrasMax, run: () => (chosen.value = [...chosen.value, value]) })))
</script>

<template>
  <div v-if="actions.length || chosen.length" class="flex flex-wrap items-end gap-2">
    <ActionMenu :label="$t('a.entry.form.addExtra')" :actions="actions" />
    <span v-for="(code, i) in chosen" :key="i" class="flex min-h-9 items-center gap-1 rounded-lg bg-rail-soft ps-3 pe-2">
      {{ offers.nameOf('extras', code) }}
      <RemoveButton :name="offers.nameOf('extras', code)" @click="chosen = chosen.filter((_, at) => at !== i)" />
    </span>
  </div>
</template>

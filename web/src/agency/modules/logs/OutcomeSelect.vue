<script setup lang="ts">
import UiSelect from '@/ui/UiSelect.vue'

const outcome = defineModel<string>({ required: true })
</script>

<template>
  <UiSelect
    v-model="outcome"
    :label="$t('a.logs.outcome')"
    :options="[
      { value: '', text: $t('c.ui.all') },
      { value: 'ok', text: $t('a.logs.ok') },
      { value: 'refused', text: $t('a.logs.refused') },
    ]"
  />
</template>

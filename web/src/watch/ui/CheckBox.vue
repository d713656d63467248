<script setup lang="ts">
import { useId } from 'vue'

defineProps<{ label: string; hint?: string }>()
const checked = defineModel<boolean>({ required: true })
const id = useId()
</script>

<template>
  <div class="flex gap-3 py-1.5">
    <input :id="id" v-model="checked" type="checkbox" :aria-describedby="hint && `${id}-hint`" class="size-6 shrink-0" />
    <div>
      <label :for="id" class="block cursor-pointer">{{ label }}</label>
      <p v-if="hint" :id="`${id}-hint`" class="text-sm text-muted">{{ hint }}</p>
    </div>
  </div>
</template>

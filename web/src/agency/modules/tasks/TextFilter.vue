<script setup lang="ts">
// A filter that takes effect on Enter or when it loses the focus, since half a code matches nothing.
import { ref, watch } from 'vue'
import FormField from '@/console/ui/FormField.vue'

defineProps<{ label: string; error?: string }>()
const value = defineModel<string>({ required: true })

const typed = ref(value.value)
watch(value, (now) => (typed.value = now))
</script>

<template>
  <FormField v-model="typed" :label="label" :error="error" autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="search" @change="value = typed.trim()" />
</template>

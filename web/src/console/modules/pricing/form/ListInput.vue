<script setup lang="ts">
// Short codes typed in one line, separated by commas. None is undefined.
import { ref, watch } from 'vue'
import FormField from '@/console/ui/FormField.vue'
import { useField } from './nestedForm'

const { label, path } = defineProps<{ label: string; path?: string }>()
const items = defineModel<string[] | undefined>({ required: true })

const split = (typed: string) => typed.normalize('NFKC').split(/[,;、]/).map((item) => item.trim()).filter(Boolean)
const text = ref(items.value?.join(', ') ?? '')
const message = useField({ path: () => path, error: () => undefined }, () => text.value)

watch(text, (typed) => (items.value = split(typed).length ? split(typed) : undefined))
</script>

<template>
  <FormField v-model="text" :label="label" :error="message" autocomplete="off" />
</template>

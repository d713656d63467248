<script setup lang="ts">
// The two fields that most fare tables have in their key.
import { usePricing } from '../context'
import SelectInput from '../form/SelectInput.vue'
import TextInput from '../form/TextInput.vue'

const placeClass = defineModel<string | undefined>('placeClass', { required: true })
const kind = defineModel<string | null | undefined>('kind', { required: true })

const pricing = usePricing()
</script>

<template>
  <SelectInput v-model="placeClass" path="class" :label="$t('c.pricing.class')" :options="[{ value: '', text: '' }, ...pricing.classOptions]" required />
  <TextInput v-model="kind" path="kind" :label="$t('c.pricing.kind')" :hint="$t('c.pricing.kindHint')" />
</template>

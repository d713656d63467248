<script setup lang="ts">
// The names and the code of a product or a passenger type. A new one's code follows its English name until it is typed.
import { watch } from 'vue'
import TextInput from './TextInput.vue'

const { isNew } = defineProps<{ isNew: boolean; codePath: string }>()
const nameZh = defineModel<string | null | undefined>('zh', { required: true })
const nameEn = defineModel<string | null | undefined>('en', { required: true })
const code = defineModel<string | undefined>('code', { required: true })

const codeFrom = (name: string | null | undefined) => name?.toLowerCase().match(/[a-z0-9]+/g)?.join('-').slice(0, 32)

watch(nameEn, (now, before) => {
  if (isNew && code.value === codeFrom(before)) code.value = codeFrom(now)
})
</script>

<template>
  <div class="grid gap-3 sm:grid-cols-3">
    <TextInput v-model="nameZh" path="name_zh" :label="$t('c.pricing.classes.nameZh')" :error="!nameZh && !nameEn && $t('c.pricing.form.oneName')" />
    <TextInput v-model="nameEn" path="name_en" :label="$t('c.pricing.classes.nameEn')" />
    <TextInput v-model="code" :path="codePath" :label="$t('c.pricing.classes.code')" :hint="isNew ? $t('c.pricing.form.codeHint') : undefined" :disabled="!isNew" required />
  </div>
</template>

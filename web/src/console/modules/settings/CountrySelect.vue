<script setup lang="ts">
// A country by its name, whose model is its code. It is required unless `emptyText` says what none means.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { locale } from '@/i18n'
import { countryOptions } from '@/i18n/countries'
import SelectInput from '../pricing/form/SelectInput.vue'

const { emptyText } = defineProps<{ path?: string; emptyText?: string }>()
const code = defineModel<string | undefined>({ required: true })

const { t } = useI18n()
const options = computed(() => [{ value: '', text: emptyText ?? t('c.settings.chooseCountry') }, ...countryOptions(locale.value, code.value)])
</script>

<template>
  <SelectInput :model-value="code" :path="path" :label="$t('c.settings.country')" :options="options" :required="!emptyText" @update:model-value="code = $event ?? undefined" />
</template>

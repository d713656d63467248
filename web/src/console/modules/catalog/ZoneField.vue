<script setup lang="ts">
// An optional IANA time zone, with the browser's list as suggestions.
import { useId } from 'vue'
import FormField from '../../ui/FormField.vue'

defineProps<{ error?: string }>()
const zone = defineModel<string>({ required: true })

const listId = useId()
const zones = Intl.supportedValuesOf('timeZone')
</script>

<template>
  <div class="min-w-0">
    <FormField v-model="zone" :label="$t('c.catalog.fields.zone')" :hint="$t('c.catalog.zoneHint')" :error="error" :list="listId" autocomplete="off" />
    <datalist :id="listId"><option v-for="each in zones" :key="each" :value="each" /></datalist>
  </div>
</template>

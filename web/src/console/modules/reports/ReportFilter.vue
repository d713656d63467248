<script setup lang="ts">
// One filter of a report: a choice, or a text that applies on Enter or when it loses the focus.
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { locale } from '@/i18n'
import { useSettingsStore } from '@/stores/settings'
import UiSelect from '@/ui/UiSelect.vue'
import FormField from '../../ui/FormField.vue'
import type { Filter } from './reportKinds'

const channels = ['web', 'counter', 'agency']
const realMethods = ['counter', 'counter_tenders', 'alipay', 'wechat_pay', 'stripe', 'balance', 'voucher', 'agency_prepaid', 'on_account']

const { name } = defineProps<{ name: Filter }>()
const value = defineModel<string>({ required: true })

const { t } = useI18n()
const store = useSettingsStore()

const typed = ref(value.value)
watch(value, (now) => (typed.value = now))

const choices = computed(() => {
  if (name === 'channel') return channels.map((value) => ({ value, text: t(`c.reports.channels.${value}`) }))
  if (name === 'class') return store.settings?.place_classes.map((each) => ({ value: each.class, text: locale.value === 'zh' ? each.name : each.name_en }))
  if (name !== 'method') return undefined
  // Only a demo counts test sales.
  return [...realMethods, ...(store.settings?.demo ? ['sandbox'] : [])].map((value) => ({ value, text: t(`c.reports.methods.${value}`) }))
})
</script>

<template>
  <UiSelect v-if="choices" v-model="value" :label="t(`c.reports.fields.${name}`)" :options="[{ value: '', text: t('c.ui.all') }, ...choices]" />
  <FormField v-else v-model="typed" type="search" autocomplete="off" :label="t(`c.reports.fields.${name}`)" @change="value = typed.trim()" @search="value = typed.trim()" />
</template>

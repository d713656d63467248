<script setup lang="ts">
// The counter's choice of a billing account for an unpaid order. It shows nothing unless there is one.
import { computed, nextTick, ref, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useResource } from '../../composables/useResource'
import KeyHint from '../counter/KeyHint.vue'
import { billingApi, type ChargeableAccount } from './api'

const chosen = defineModel<ChargeableAccount | undefined>({ required: true })
defineEmits<{ confirm: [] }>()

const { t } = useI18n()
const access = useAccessStore()
const accounts = useResource(async (signal) => (access.may('listChargeableAccounts') && access.may('chargeBillingAccount') ? billingApi.chargeable(signal) : []))
const options = computed(() => [{ value: '', text: t('c.billingAccounts.counter.choose') }, ...(accounts.data ?? []).map(({ number, name }) => ({ value: number, text: `${name} (${number})` }))])
const root = useTemplateRef('root')
const isOpen = ref(false)
const number = computed({
  get: () => chosen.value?.number ?? '',
  set: (value) => (chosen.value = accounts.data?.find((each) => each.number === value)),
})

async function open() {
  isOpen.value = Boolean(accounts.data?.length)
  await nextTick()
  root.value?.querySelector('select')?.focus()
}

defineExpose({ open })
</script>

<template>
  <div v-if="isOpen" ref="root" class="flex items-end gap-2">
    <UiSelect v-model="number" class="min-w-0 grow" :label="t('c.billingAccounts.counter.account')" :options="options" @keydown.enter.prevent="chosen && $emit('confirm')" />
    <UiButton variant="primary" :disabled="!chosen" @click="$emit('confirm')">{{ t('c.billingAccounts.counter.confirm') }}</UiButton>
  </div>
  <UiButton v-else-if="accounts.data?.length" class="w-full" aria-keyshortcuts="F1" @click="open">{{ t('c.billingAccounts.counter.charge') }} <KeyHint name="F1" /></UiButton>
</template>

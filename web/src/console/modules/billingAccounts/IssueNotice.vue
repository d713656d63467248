<script setup lang="ts">
// Says that invoices are due, and issues them: those of one `account`, or of all.
import { useI18n } from 'vue-i18n'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import { useAccessStore } from '@/stores/access'
import { confirmAction } from '../../composables/confirm'
import { toast } from '../../composables/toast'
import { billingApi } from './api'

const { account } = defineProps<{ text: string; account?: string }>()
const emit = defineEmits<{ issued: [] }>()

const { t } = useI18n()
const access = useAccessStore()

const issue = () =>
  confirmAction({
    heading: t('c.billingAccounts.issue.action'),
    text: t('c.billingAccounts.issue.text'),
    action: t('c.billingAccounts.issue.action'),
    async run() {
      try {
        const issued = await billingApi.issue(account)
        toast(t('c.billingAccounts.issue.done', { issued: issued.length, emailed: issued.filter(({ emailed }) => emailed).length }))
      } finally {
        emit('issued') // a run that fails for one customer still issues the others' invoices
      }
    },
  })
</script>

<template>
  <UiNotice tone="info">
    <div class="flex flex-wrap items-center justify-between gap-2">
      {{ text }}
      <UiButton v-if="access.may('issueMonthlyInvoices')" variant="primary" @click="issue">{{ t('c.billingAccounts.issue.action') }}</UiButton>
    </div>
  </UiNotice>
</template>

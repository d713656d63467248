<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { dayText, money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import { confirmAction } from '../../composables/confirm'
import type { Column } from '../../ui/column'
import DataTable from '../../ui/DataTable.vue'
import PageSection from '../../ui/PageSection.vue'
import StatusTag from '../../ui/StatusTag.vue'
import { billingApi, type BillingPayment } from './api'

const { number } = defineProps<{ number: string; payments: BillingPayment[] }>()
const emit = defineEmits<{ reversed: [] }>()

const { t } = useI18n()
const access = useAccessStore()
const columns = computed((): Column<BillingPayment>[] => [
  { id: 'date', header: t('c.billingAccounts.payment.date'), text: (row) => dayText(row.date, 'long') },
  { id: 'reference', header: t('c.billingAccounts.payment.reference') },
  { id: 'amount', header: t('c.billingAccounts.amount'), numeric: true },
])

const reverse = ({ payment_id: id, amount }: BillingPayment) =>
  confirmAction({
    heading: t('c.billingAccounts.payment.reverseHeading', { amount: money(amount) }),
    text: t('c.billingAccounts.payment.reverseText'),
    action: t('c.billingAccounts.payment.reverse'),
    danger: true,
    async run() {
      await billingApi.reversePayment(number, id)
      emit('reversed')
    },
  })
</script>

<template>
  <PageSection :heading="t('c.billingAccounts.payment.heading')" flush>
    <DataTable :label="t('c.billingAccounts.payment.heading')" :columns="columns" :rows="payments" :row-key="(row) => row.payment_id" :empty-heading="t('c.billingAccounts.payment.none')">
      <template #reference="{ row }"><span class="wrap-anywhere">{{ row.reference }}</span></template>
      <template #amount="{ row }">
        <span class="block" :class="{ 'text-muted line-through': row.reversed }">{{ money(row.amount) }}</span>
        <StatusTag v-if="row.reversed">{{ t('c.billingAccounts.payment.reversed') }}</StatusTag>
        <button v-else-if="access.may('reverseBillingPayment')" type="button" class="link min-h-6 text-sm" @click="reverse(row)">{{ t('c.billingAccounts.payment.reverse') }}</button>
      </template>
    </DataTable>
  </PageSection>
</template>

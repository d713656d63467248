<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRoute } from 'vue-router'
import { typeName } from '@/features/passenger/passengerTypes'
import { useAccessStore } from '@/stores/access'
import UiNotice from '@/ui/UiNotice.vue'
import { useFormat } from '../../composables/useFormat'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import DetailList from '../../ui/DetailList.vue'
import PageSection from '../../ui/PageSection.vue'
import StatusTag from '../../ui/StatusTag.vue'
import { customerLabel, getCustomer, type CustomerDetail } from './api'
import CustomerActions from './CustomerActions.vue'
import CustomerBalance from './CustomerBalance.vue'
import CustomerOrders from './CustomerOrders.vue'
import CustomerTags from './CustomerTags.vue'

const { t } = useI18n()
const access = useAccessStore()
const format = useFormat()
const id = String(useRoute().params['id'])
const customer = useResource((signal) => getCustomer(id, signal))

const detailsOf = (c: CustomerDetail) => [
  { id: c.email ? 'email' : undefined, label: t('c.customers.email') },
  { label: t('c.customers.phone'), value: c.phone },
  { label: t('c.customers.language'), value: t(`c.customers.languages.${c.language}`) },
  { label: t('c.customers.created'), value: format.dateTime(c.created_at) },
  { label: t('c.customers.id'), value: c.account_id },
]
const travellerColumns = computed((): Column<CustomerDetail['travellers'][number]>[] => [
  { id: 'name', header: t('passenger.name') },
  { id: 'document_type', header: t('passenger.document'), text: (row) => (row.document_type ? t(`passenger.documents.${row.document_type}`) : ''), secondary: true },
  { id: 'document_number', header: t('passenger.number') },
  { id: 'type', header: t('c.customers.passengerType'), text: (row) => typeName(row.type), secondary: true },
])
</script>

<template>
  <ConsolePage
    :heading="customer.data && customerLabel(customer.data, t)"
    :description="customer.data && $t('c.customers.logged')"
    :back="access.may('listCustomers') ? { to: '/customers', text: $t('c.customers.title') } : undefined"
  >
    <template #tags><CustomerTags v-if="customer.data" :customer="customer.data" /></template>
    <template #actions><CustomerActions v-if="customer.data" :customer="customer.data" :changed="customer.reload" /></template>
    <AsyncContent v-slot="{ data }" :of="customer">
      <div class="space-y-4">
        <UiNotice v-if="data.disabled_at" tone="warn">{{ $t('c.customers.disabledSince', { time: format.dateTime(data.disabled_at) }) }}</UiNotice>
        <div class="grid items-start gap-4 xl:grid-cols-[2fr_3fr]">
          <div class="min-w-0 space-y-4">
            <PageSection :heading="$t('c.customers.account')">
              <DetailList :items="detailsOf(data)">
                <template #email>
                  {{ data.email }}
                  <StatusTag v-if="data.kind === 'registered' && !data.email_confirmed">{{ $t('c.customers.unconfirmed') }}</StatusTag>
                </template>
              </DetailList>
            </PageSection>
            <CustomerBalance v-if="data.kind !== 'guest' && access.may('getAnyBalance')" :username="data.username" />
          </div>
          <PageSection :heading="$t('c.customers.travellers')" flush class="min-w-0">
            <DataTable :label="$t('c.customers.travellers')" :rows="data.travellers" :columns="travellerColumns" :empty-heading="$t('c.customers.noTravellers')" />
          </PageSection>
        </div>
        <CustomerOrders v-if="access.may('listAnyOrders')" :id="id" />
      </div>
    </AsyncContent>
  </ConsolePage>
</template>

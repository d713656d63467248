<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import StatusTag from '../../ui/StatusTag.vue'
import { percentText, resellerApi, type Reseller } from './api'
import TermsDialog from './TermsDialog.vue'

const { t } = useI18n()
const router = useRouter()
const access = useAccessStore()
const resellers = useResource(resellerApi.list)
const isAdding = ref(false)

const pathOf = ({ user }: Reseller) => `/resellers/${encodeURIComponent(user)}`
const columns = computed((): Column<Reseller>[] => [
  { id: 'user', header: t('c.resellers.username'), sortable: true },
  { id: 'company', header: t('c.resellers.company'), sortable: true, secondary: true },
  { id: 'commission_rate', header: t('c.resellers.commission'), text: (row) => percentText(row.commission_rate), numeric: true, secondary: true },
  { id: 'balance', header: t('c.resellers.balance'), text: (row) => money(row.balance), sortBy: (row) => row.balance.amount, sortable: true, numeric: true },
  { id: 'refunds_owed', header: t('c.resellers.owed'), text: (row) => money(row.refunds_owed), numeric: true, secondary: true },
  { id: 'available', header: t('c.resellers.available'), text: (row) => money(row.available), numeric: true },
])
</script>

<template>
  <ConsolePage :description="t('c.resellers.description')">
    <template #actions>
      <UiButton v-if="access.may('putReseller')" variant="primary" @click="isAdding = true">{{ t('c.resellers.add') }}</UiButton>
    </template>
    <AsyncContent v-slot="{ data }" :of="resellers">
      <DataTable :label="t('c.resellers.title')" :columns="columns" :rows="data" :row-key="(row) => row.user" :row-link="pathOf" :empty-heading="t('c.resellers.none')">
        <template #user="{ row }">
          {{ row.user }} <StatusTag v-if="!row.active" tone="warn">{{ t('c.resellers.suspended') }}</StatusTag>
        </template>
      </DataTable>
    </AsyncContent>
    <TermsDialog v-if="isAdding" @saved="router.push(pathOf($event))" @close="isAdding = false" />
  </ConsolePage>
</template>

<script setup lang="ts">
// One reseller: its terms, payments and statements.
import { ref, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { toast } from '../../composables/toast'
import { useResource } from '../../composables/useResource'
import ConsolePage from '../../ui/ConsolePage.vue'
import AccountStatement from './AccountStatement.vue'
import AccountTiles from './AccountTiles.vue'
import { resellerApi, resellerStatement } from './api'
import OwedRefunds from './OwedRefunds.vue'
import PaymentDialog from './PaymentDialog.vue'
import TermsDialog from './TermsDialog.vue'

const { name } = defineProps<{ name: string }>()

const { t } = useI18n()
const access = useAccessStore()
const reseller = useResource(async (signal) => (await resellerApi.list(signal)).find(({ user }) => user === name))
const statement = useTemplateRef('statement')
const dialog = ref<'terms' | 'payment'>()

function saved() {
  dialog.value = undefined
  toast(t('c.ui.saved'))
  void reseller.reload()
  void statement.value?.reload()
}
</script>

<template>
  <ConsolePage :heading="reseller.data?.company || name" :description="t('c.resellers.signsIn', { name })" :back="{ to: '/resellers', text: t('c.resellers.title') }">
    <template v-if="reseller.data" #actions>
      <UiButton v-if="access.may('putReseller')" @click="dialog = 'terms'">{{ t('c.resellers.edit') }}</UiButton>
      <UiButton v-if="access.may('changeFunds')" variant="primary" @click="dialog = 'payment'">{{ t('c.resellers.recordPayment') }}</UiButton>
    </template>
    <UiProblem :problem="reseller.problem" :retry="reseller.reload" />
    <AccountTiles v-if="reseller.data" :reseller="reseller.data" />
    <OwedRefunds v-if="reseller.data" :reseller="reseller.data" />
    <AccountStatement ref="statement" :source="resellerStatement(name)" />
    <TermsDialog v-if="dialog === 'terms'" :reseller="reseller.data" @saved="saved" @close="dialog = undefined" />
    <PaymentDialog v-if="dialog === 'payment' && reseller.data" :reseller="reseller.data" @saved="saved" @close="dialog = undefined" />
  </ConsolePage>
</template>

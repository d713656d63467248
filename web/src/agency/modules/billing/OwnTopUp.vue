<script setup lang="ts">
// The dialogs of an online top-up, and a note on each that is not paid yet. Providers send the user back with `?top_up=`.
import { shallowRef } from 'vue'
import { useFormat } from '@/console/composables/useFormat'
import { useResource } from '@/console/composables/useResource'
import { useUrlState } from '@/console/composables/useUrlState'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiNotice from '@/ui/UiNotice.vue'
import { useLive } from '../../shared/live'
import { ledgerAmount } from '../../shared/ledgerMoney'
import { getTopUpOptions, type TopUp } from './api'
import TopUpDialog from './TopUpDialog.vue'
import TopUpProgress from './TopUpProgress.vue'

const open = defineModel<boolean>('open', { required: true })

const format = useFormat()
const shown = useUrlState({ top_up: '' })
const begun = shallowRef<TopUp>()
const options = useResource(getTopUpOptions, { watch: () => shown.top_up })
useLive(['money'], () => options.data?.open.length && options.reload(), 2_000)

function follow(topUp: TopUp): void {
  begun.value = topUp
  shown.top_up = topUp.top_up_id
  open.value = false
}
</script>

<template>
  <UiNotice v-if="options.data?.open.length">
    <p v-for="each in options.data.open.slice(0, 3)" :key="each.top_up_id">
      {{ $t('a.billing.topUp.open', { amount: ledgerAmount(each.amount), time: format.time(each.created_at) }) }}
      <button type="button" class="link min-h-6" @click="shown.top_up = each.top_up_id">{{ $t('a.billing.topUp.check') }}</button>
    </p>
  </UiNotice>
  <TopUpProgress v-if="shown.top_up" :id="shown.top_up" :key="shown.top_up" :way="begun?.top_up_id === shown.top_up ? begun.way : null" @close="shown.top_up = ''" />
  <TopUpDialog v-else-if="open && options.data?.methods.length" :options="options.data" @begun="follow" @close="open = false" />
  <UiDialog v-else-if="open" :heading="$t('a.billing.topUp.action')" @close="open = false">
    <AsyncContent :of="options"><p>{{ $t('a.billing.topUp.unavailable') }}</p></AsyncContent>
  </UiDialog>
</template>

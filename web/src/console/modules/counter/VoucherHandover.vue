<script setup lang="ts">
// The code of an order's gift card or credit, to hand to the customer. Each look is audited.
import UiProblem from '@/ui/UiProblem.vue'
import { useResource } from '../../composables/useResource'
import VoucherCode from '../vouchers/VoucherCode.vue'
import { counterApi } from './api'

const { orderId } = defineProps<{ orderId: string }>()
const voucher = useResource((signal) => counterApi.voucher(orderId, signal))
</script>

<template>
  <VoucherCode v-if="voucher.data" :voucher="voucher.data" />
  <p v-else-if="voucher.problem?.status === 403" class="text-muted">{{ $t('c.counter.voucher.notYours') }}</p>
  <p v-else-if="voucher.problem?.code === 'unknown_voucher'" class="text-muted">{{ $t('c.counter.voucher.sameVoucher') }}</p>
  <UiProblem v-else :problem="voucher.problem" :retry="voucher.reload" />
</template>

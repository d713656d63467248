<script setup lang="ts">
import { useAccessStore } from '@/stores/access'
import ConsolePage from '../../ui/ConsolePage.vue'
import CheckVoucher from './CheckVoucher.vue'
import IssueVoucher from './IssueVoucher.vue'

const access = useAccessStore()
</script>

<template>
  <ConsolePage :description="$t('c.vouchers.description')">
    <div class="grid items-start gap-4 lg:grid-cols-2">
      <CheckVoucher />
      <IssueVoucher v-if="access.may('issueVoucher')" />
    </div>
  </ConsolePage>
</template>

<script setup lang="ts">
import UiDialog from '@/ui/UiDialog.vue'
import CustomerSignIn from './CustomerSignIn.vue'

defineEmits<{ done: []; close: [] }>()
</script>

<template>
  <UiDialog :heading="$t('account.signIn')" @close="$emit('close')">
    <p class="-mt-2 mb-4 text-muted">{{ $t('account.toContinue') }}</p>
    <CustomerSignIn autofocus @done="$emit('done')" />
  </UiDialog>
</template>

<script setup lang="ts">
// Staff recharge or deduct a user's balance. With an empty `username` the dialog asks for one.
import FundsForm from './FundsForm.vue'

defineProps<{ username: string }>()
const open = defineModel<boolean>('open', { required: true })
</script>

<template>
  <FundsForm v-if="open" :username="username" @close="open = false" />
</template>

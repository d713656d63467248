<script setup lang="ts">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import CustomerSignIn from '@/features/account/CustomerSignIn.vue'
import ProviderButton from '@/features/account/ProviderButton.vue'
import FindBookingLink from '@/features/guest/FindBookingLink.vue'
import { ownPath } from '@/features/account/ownPath'

const route = useRoute()
const router = useRouter()

const next = computed(() => ownPath(route.query['next']))
const goOn = () => void router.replace(next.value)
</script>

<template>
  <div class="mx-auto max-w-md">
    <h1 class="mb-5 text-3xl font-semibold tracking-tight">{{ $t('account.signIn') }}</h1>
    <div class="card p-5 sm:p-6">
      <CustomerSignIn @done="goOn" />
      <ProviderButton class="mt-5" :next="next" />
    </div>
    <FindBookingLink class="mt-4" />
  </div>
</template>

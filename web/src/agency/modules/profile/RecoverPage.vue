<script setup lang="ts">
import { useRoute } from 'vue-router'
import RecoverView from '@/views/RecoverView.vue'

const hasLink = useRoute().hash !== ''
</script>

<template>
  <RecoverView />
  <p v-if="!hasLink" class="mx-auto mt-4 max-w-md text-muted">
    {{ $t('a.profile.recoverHint') }}
    <RouterLink :to="{ name: 'sign-in' }" class="link">{{ $t('a.profile.backToSignIn') }}</RouterLink>
  </p>
</template>

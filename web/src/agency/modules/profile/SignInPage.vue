<script setup lang="ts">
import ShellSignInPage from '@/console/shell/SignInPage.vue'
</script>

<template>
  <ShellSignInPage />
  <p class="mt-4 text-center"><RouterLink to="/register" class="link">{{ $t('a.profile.apply.title') }}</RouterLink></p>
</template>

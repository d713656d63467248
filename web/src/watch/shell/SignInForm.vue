<script setup lang="ts">
import { ref } from 'vue'
import { useAsyncAction } from '@/composables/useAsyncAction'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { sessionExpired, signIn } from '../api'
import PageHeader from '../ui/PageHeader.vue'

// The default of the settings file.
const username = ref('admin')
const password = ref('')
const { run, pending, problem } = useAsyncAction(() => signIn(username.value.trim(), password.value))
</script>

<template>
  <form class="card mx-auto max-w-md space-y-4 p-6" @submit.prevent="run()">
    <PageHeader :heading="$t('w.signIn.heading')" :intro="$t('w.signIn.intro')" />
    <UiNotice v-if="sessionExpired" tone="warn">{{ $t('w.signIn.expired') }}</UiNotice>
    <UiTextField v-model="username" :label="$t('w.signIn.username')" autocomplete="username" />
    <UiTextField v-model="password" :label="$t('w.signIn.password')" type="password" autocomplete="current-password" autofocus />
    <UiProblem :problem="problem" />
    <UiButton type="submit" variant="primary" class="w-full" :pending="pending">{{ $t('w.signIn.heading') }}</UiButton>
  </form>
</template>

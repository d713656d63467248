<script setup lang="ts">
import { ref } from 'vue'
import { api } from '@/api/endpoints'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useLoad } from '@/composables/useLoad'
import UiButton from '@/ui/UiButton.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { useCanLinkPhone } from './useCanLinkPhone'

const canLink = useCanLinkPhone()
const phone = ref('')
// The form waits for the number, which would overwrite what was typed. Saving an empty field would erase it unseen.
const { data: isLoaded, problem: unread, load } = useLoad(async () => {
  phone.value = (await api.phone()).phone ?? ''
  return true
})
void load()

const saved = ref(false)
const { run: setPhone, pending, problem } = useAsyncAction(async () => {
  saved.value = false
  phone.value = (await (phone.value.trim() ? api.setPhone(phone.value.trim()) : api.erasePhone())).phone ?? ''
  saved.value = true
})
</script>

<template>
  <section v-if="unread" class="card space-y-4 p-5">
    <h2 class="font-medium">{{ $t('privacy.phone') }}</h2>
    <UiProblem :problem="unread" :retry="load" />
  </section>
  <UiLoading v-else-if="!isLoaded" :label="$t('common.loading')" :rows="1" />
  <section v-else class="card p-5">
    <form class="space-y-4" @submit.prevent="setPhone()">
      <UiTextField v-model="phone" :label="$t('privacy.phone')" :hint="$t('privacy.phoneHint')" autocomplete="tel" />
      <UiProblem :problem="problem" />
      <div class="flex items-center gap-4">
        <UiButton type="submit" :pending="pending">{{ $t('privacy.save') }}</UiButton>
        <span role="status">{{ saved ? $t('privacy.saved') : '' }}</span>
      </div>
      <RouterLink v-if="canLink && phone" :to="{ name: 'account' }" class="flex min-h-11 items-center text-rail underline">{{ $t('sms.linkThis') }}</RouterLink>
    </form>
  </section>
</template>

<script setup lang="ts">
// The shop's sign-in: by password, and by phone where SMS is set up.
import { computed, ref } from 'vue'
import { useSettingsStore } from '@/stores/settings'
import AccountForm from './AccountForm.vue'
import PhoneSignInForm from './PhoneSignInForm.vue'

defineProps<{ autofocus?: boolean }>()
defineEmits<{ done: [] }>()

const store = useSettingsStore()
const chosen = ref<boolean>()
const isOffered = computed(() => store.settings?.sends_sms === true)
// It is the usual way in China.
const byPhone = computed(() => isOffered.value && (chosen.value ?? (store.settings?.country === 'CN' || !store.settings?.sends_email)))
</script>

<template>
  <div>
    <PhoneSignInForm v-if="byPhone" :autofocus="autofocus" @done="$emit('done')" @use-password="chosen = false" />
    <AccountForm v-else :autofocus="autofocus" @done="$emit('done')" />
    <button v-if="isOffered" type="button" class="mt-3 min-h-11 text-start text-rail underline" @click="chosen = !byPhone">{{ $t(byPhone ? 'sms.useUsername' : 'sms.usePhone') }}</button>
  </div>
</template>

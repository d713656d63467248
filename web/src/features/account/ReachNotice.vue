<script setup lang="ts">
// Tells a signed-in customer that no message will reach them, or that their address is unverified.
import { computed, watch } from 'vue'
import { api } from '@/api/endpoints'
import { useLoad } from '@/composables/useLoad'
import { useSessionStore } from '@/stores/session'
import UiNotice from '@/ui/UiNotice.vue'

const { about = 'booking' } = defineProps<{ about?: 'booking' | 'watch' }>()

const session = useSessionStore()
const { data: me, loadQuietly } = useLoad(async () => (session.signedIn ? api.me() : undefined))
watch(() => session.username, loadQuietly, { immediate: true })

const channel = computed(() => (about === 'watch' ? me.value?.watch_reached_by : me.value?.reached_by))
const link = 'font-medium underline underline-offset-4'
</script>

<template>
  <UiNotice v-if="channel === 'shop'" tone="warn">
    {{ about === 'watch' ? $t('reach.watch') : $t('reach.shop', { trips: $t('order.list') }) }}
    <RouterLink to="/account" :class="link">{{ $t('notification.heading') }}</RouterLink>
  </UiNotice>
  <UiNotice v-else-if="channel === 'email' && me && !me.email_confirmed" class="wrap-anywhere">
    {{ $t('reach.unverified', { email: me.email }) }}
    <RouterLink to="/account" :class="link">{{ $t('profile.confirmEmail') }}</RouterLink>
  </UiNotice>
</template>

<script setup lang="ts">
// The link of an invitation that was not emailed.
import { computed, onMounted, useTemplateRef } from 'vue'
import { useClipboard } from '@vueuse/core'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'

const { link } = defineProps<{ email: string; link: string }>()

// Until the site's address is set, the server knows only the one that it listens on.
const address = computed(() => {
  const { hostname, href, pathname, hash } = new URL(link, location.origin)
  return ['localhost', '127.0.0.1', '0.0.0.0', '[::]', '[::1]'].includes(hostname) ? location.origin + pathname + hash : href
})
const { copy, copied } = useClipboard({ legacy: true })
const shown = useTemplateRef<HTMLElement>('shown')
onMounted(() => shown.value?.focus())
</script>

<template>
  <UiNotice tone="warn">
    {{ $t('c.access.invitations.handOver', { email }) }}
    <code ref="shown" tabindex="-1" class="my-2 block text-sm wrap-anywhere select-all">{{ address }}</code>
    <UiButton @click="copy(address)">{{ $t(copied ? 'c.access.invitations.copied' : 'c.access.invitations.copy') }}</UiButton>
  </UiNotice>
</template>

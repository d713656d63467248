<script setup lang="ts">
// Leads an administrator to the setup while the catalog has no services.
import { useAccessStore } from '@/stores/access'
import { useSettingsStore } from '@/stores/settings'
import UiNotice from '@/ui/UiNotice.vue'
import LinkButton from '../../ui/LinkButton.vue'

const access = useAccessStore()
const store = useSettingsStore()
</script>

<template>
  <UiNotice v-if="store.settings?.has_trains === false && access.may('activateDraft')" tone="warn" class="mb-4 print:hidden">
    <div class="flex flex-wrap items-center justify-between gap-3">
      {{ $t('c.setup.banner.text') }}
      <LinkButton to="/setup" primary>{{ $t('c.setup.banner.action') }}</LinkButton>
    </div>
  </UiNotice>
</template>

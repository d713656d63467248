<script setup lang="ts">
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import LinkButton from '@/console/ui/LinkButton.vue'
import { useAccessStore } from '@/stores/access'
import SettingsForm from './SettingsForm.vue'
import { settingsApi } from './api'

const access = useAccessStore()
const settings = useResource(settingsApi.get)
</script>

<template>
  <ConsolePage :description="$t('c.settings.description')">
    <template #actions>
      <LinkButton v-if="access.may('getSettingsHistory')" to="/settings/history">{{ $t('c.settings.history') }}</LinkButton>
    </template>
    <AsyncContent v-slot="{ data }" :of="settings"><SettingsForm :stored="data" :reload="settings.reload" /></AsyncContent>
  </ConsolePage>
</template>

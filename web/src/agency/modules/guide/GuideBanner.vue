<script setup lang="ts">
// Leads an administrator back to the guide until a first task is done.
import { useRoute } from 'vue-router'
import { useResource } from '@/console/composables/useResource'
import { useAccessStore } from '@/stores/access'
import UiNotice from '@/ui/UiNotice.vue'
import { useLive } from '../../shared/live'
import { hasFinishedTask } from './api'

const route = useRoute()
const access = useAccessStore()
const isSetUp = useResource(async (signal) => !access.may('putOffice') || hasFinishedTask(signal))
useLive(({ state }) => state === 'DONE', () => isSetUp.data || isSetUp.reload())
</script>

<template>
  <UiNotice v-if="isSetUp.data === false && route.path !== '/guide'" class="mb-4 print:hidden">
    {{ $t('a.guide.banner') }}
    <RouterLink to="/guide" class="link font-medium">{{ $t('a.guide.resume') }}</RouterLink>
  </UiNotice>
</template>

<script setup lang="ts">
// The page of the seat-map editor: ?type=KEY edits a coach type, ?copy=KEY starts from one, and neither starts afresh.
import { useRoute } from 'vue-router'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import { keyParts } from '../../catalog/api'
import { useWorkingDraft } from '../../catalog/workingDraft'
import PricingPage from '../PricingPage.vue'
import { providePricing } from '../context'
import CoachForm from './CoachForm.vue'

providePricing()
const { query } = useRoute()
const draft = useWorkingDraft()
const key = String(query['type'] ?? query['copy'] ?? '')
const isCopy = query['type'] === undefined
const coach = useResource(async (signal) => ({ original: key ? await draft.get('coach-layouts', key, signal) : undefined }))
</script>

<template>
  <PricingPage :heading="isCopy ? $t('c.pricing.seats.add') : $t('c.pricing.seats.named', { type: keyParts(key)[0] })" :back="{ to: '/catalog/seat-maps', text: $t('c.pricing.seats.title') }">
    <AsyncContent v-slot="{ data }" :of="coach"><CoachForm :key="data.original?.etag" :original="data.original" :is-copy="isCopy" @reload="coach.reload" /></AsyncContent>
  </PricingPage>
</template>

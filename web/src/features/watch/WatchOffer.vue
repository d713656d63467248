<script setup lang="ts">
// Opens the watch form for a sold-out train, with the passengers of the booking form. `party` is that of a search.
import { useRouter } from 'vue-router'
import type { ClassOffer, Leg } from '@/api/types'
import { useDraftStore, type SearchedParty } from '@/stores/draft'
import { useWatchDraftStore } from './watchDraft'

const { leg, offers, party } = defineProps<{ leg: Leg; offers: readonly ClassOffer[]; party?: SearchedParty }>()

const router = useRouter()
const draft = useDraftStore()
const watchDraft = useWatchDraftStore()

function open(): void {
  if (party) draft.setParty(party)
  watchDraft.openFor(leg, offers, [...draft.passengers], { passId: draft.searchedParty.passId, promoCode: draft.promoCode })
  void router.push({ name: 'watch' })
}
</script>

<template>
  <p class="flex flex-wrap items-center gap-x-3 text-sm">
    <button type="button" class="min-h-11 font-medium text-rail underline underline-offset-4" @click="open">{{ $t('watch.offer', { mode: leg.mode }) }}</button>
    <span class="text-muted">{{ $t('watch.offerHint') }}</span>
  </p>
</template>

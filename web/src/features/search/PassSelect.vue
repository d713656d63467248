<script setup lang="ts">
// The pass that one of the party travels on. Shows nothing to a buyer who has none.
import { computed, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { api } from '@/api/endpoints'
import { useLoad } from '@/composables/useLoad'
import { nameOf } from '@/features/product/productText'
import { useSessionStore } from '@/stores/session'
import UiSelect from '@/ui/UiSelect.vue'
import type { PrivateParty } from './party'

defineProps<{ error?: string }>()
const chosen = defineModel<PrivateParty['pass']>()

const { t } = useI18n()
const session = useSessionStore()
const { data: orders, load } = useLoad(async (signal) => (session.signedIn ? api.passes(signal) : []))
watch(() => session.username, load, { immediate: true })

const passes = computed(() => orders.value?.flatMap(({ order_id: id, card }) => (card?.holder ? { id, holderType: card.holder.type, text: `${nameOf(card)} · ${card.holder.name}` } : [])) ?? [])
// A pass that is no longer listed can still be taken out of the search.
const options = computed(() => [
  { value: '', text: t('party.noPass') },
  ...passes.value.map(({ id, text }) => ({ value: id, text })),
  ...(chosen.value && !passes.value.some(({ id }) => id === chosen.value?.id) ? [{ value: chosen.value.id, text: t('party.pass') }] : []),
])

function select(id: string): void {
  const pass = passes.value.find((each) => each.id === id)
  chosen.value = pass && { id, holderType: pass.holderType }
}
</script>

<template>
  <UiSelect v-if="options.length > 1" :model-value="chosen?.id ?? ''" :label="$t('party.pass')" :options="options" :error="error" @update:model-value="select" />
</template>

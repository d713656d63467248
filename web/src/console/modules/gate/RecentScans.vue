<script setup lang="ts">
import PageSection from '../../ui/PageSection.vue'
import StatusTag from '../../ui/StatusTag.vue'
import type { Scan } from './useGate'
import { useGateText } from './useGateText'

defineProps<{ scans: readonly Scan[] }>()

const text = useGateText()
const tones = { admit: 'good', refuse: 'danger', check: 'warn', unchecked: 'neutral' } as const
</script>

<template>
  <PageSection :heading="$t('c.gate.recent')" flush>
    <ol class="divide-y divide-line">
      <li v-for="{ number, verdict } in scans" :key="number" class="flex items-baseline gap-3 px-4 py-2">
        <span class="w-8 shrink-0 text-muted">{{ number }}</span>
        <template v-if="verdict?.kind === 'party'">
          <StatusTag :tone="verdict.results ? 'good' : 'warn'">{{ $t('c.gate.party.pass') }}</StatusTag>
          <span>{{ $t('c.gate.party.boarded', { count: verdict.results?.filter((each) => each.verdict?.kind === 'admit').length ?? 0 }) }}</span>
        </template>
        <template v-else-if="verdict">
          <StatusTag :tone="tones[verdict.kind]">{{ $t(`c.gate.verdicts.${verdict.kind}`) }}</StatusTag>
          <span>{{ 'problem' in verdict ? text.reason(verdict.problem) : [verdict.ticket.service, text.place(verdict.ticket), text.extras(verdict.ticket)].filter(Boolean).join(' · ') }}</span>
        </template>
        <span v-else class="text-muted">{{ $t('c.gate.checking') }}</span>
      </li>
    </ol>
  </PageSection>
</template>

<script setup lang="ts">
import { computed } from 'vue'
import { Check } from '@lucide/vue'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import LinkButton from '@/console/ui/LinkButton.vue'
import { useSessionStore } from '@/stores/session'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { ledgerAmount } from '../../shared/ledgerMoney'
import { useLive } from '../../shared/live'
import { useMembership } from '../../shared/membership'
import { useOwnScope } from '../users/useOwnScope'
import { enrolSelf, loadFacts, trialCredit } from './api'
import { stepsOf } from './steps'

const username = useSessionStore().username ?? ''
const membership = useMembership()
const ownScope = useOwnScope()
const facts = useResource(loadFacts)
const steps = computed(() => (facts.data ? stepsOf(facts.data, username, ownScope.data ?? '/') : []))
const doneCount = computed(() => steps.value.filter(({ isDone }) => isDone).length)
const next = computed(() => steps.value.find(({ isDone }) => !isDone))
const openOffices = computed(() => facts.data?.offices.filter(({ open }) => open) ?? [])
const canSubmit = computed(() => Boolean(membership.data?.offices.length))
useLive(['task', 'terminal'], () => next.value && facts.reload(), 2_000)

const { run: enrol, pending: isEnrolling, problem } = useAsyncAction(async () => {
  await enrolSelf(username, membership.data, ownScope.data ?? '/', openOffices.value)
  await Promise.all([facts.reload(), membership.reload()])
})
</script>

<template>
  <ConsolePage :description="$t('a.guide.description')" class="max-w-4xl">
    <AsyncContent :of="facts">
      <div class="flex items-center gap-3">
        <div class="h-2 grow overflow-hidden rounded-full bg-line" aria-hidden="true">
          <div class="h-full bg-rail" :style="{ width: `${(100 * doneCount) / steps.length}%` }" />
        </div>
        <p role="status" class="font-medium">{{ next ? $t('a.guide.progress', { done: doneCount, all: steps.length }) : $t('a.guide.complete') }}</p>
      </div>
      <UiProblem :problem="problem" />
      <ol class="card divide-y divide-line">
        <li v-for="(step, index) in steps" :key="step.name" :data-step="step.name" :aria-current="step === next ? 'step' : undefined" class="flex gap-3 p-4">
          <span
            class="grid size-7 shrink-0 place-items-center rounded-full border text-sm font-semibold"
            :class="step.isDone ? 'border-rail bg-rail text-white' : step === next ? 'border-rail text-rail' : 'border-line-strong text-muted'"
            aria-hidden="true"
          >
            <Check v-if="step.isDone" class="size-4" />
            <template v-else>{{ index + 1 }}</template>
          </span>
          <div class="flex min-w-0 grow flex-wrap items-center justify-between gap-x-6 gap-y-2">
            <div class="min-w-0 grow basis-72">
              <h2 class="font-semibold">
                {{ $t(`a.guide.steps.${step.name}.title`) }}
                <span class="sr-only">{{ $t(step.isDone ? 'a.guide.done' : 'a.guide.missing') }}</span>
              </h2>
              <p class="text-muted">{{ $t(`a.guide.steps.${step.name}.text`, { credit: ledgerAmount(trialCredit) }) }}</p>
            </div>
            <div v-if="!step.isDone" class="flex flex-wrap gap-2">
              <UiButton
                v-if="['user', 'task'].includes(step.name) && step === next && !canSubmit"
                variant="primary"
                :pending="isEnrolling || ownScope.pending"
                @click="enrol()"
              >
                {{ $t('a.guide.useOwnAccount') }}
              </UiButton>
              <LinkButton :to="step.to" :primary="step === next && (canSubmit || !['user', 'task'].includes(step.name))">
                {{ $t(`a.guide.steps.${step.name}.action`) }}
              </LinkButton>
            </div>
          </div>
        </li>
      </ol>
    </AsyncContent>
  </ConsolePage>
</template>

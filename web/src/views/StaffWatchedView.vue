<script setup lang="ts">
import { ref } from 'vue'
import { staffApi } from '@/api/staff'
import type { WatchedAccount } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { clockTime, dayOf, dayText } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiEmpty from '@/ui/UiEmpty.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'

const access = useAccessStore()
const accounts = ref<WatchedAccount[]>()
const more = ref(false)

const { run: load, problem } = useAsyncAction(async () => {
  const found = await staffApi.watched()
  accounts.value = found.accounts
  more.value = found.more
})
void load()

const { run: excuse, pending, problem: refusal } = useAsyncAction(async (id: string) => {
  await staffApi.excuse(id)
  accounts.value = accounts.value?.filter(({ account_id }) => account_id !== id)
  if (more.value) await load()
})
</script>

<template>
  <div class="max-w-3xl space-y-5">
    <h1 class="text-3xl font-semibold tracking-tight">{{ $t('staff.watched.heading') }}</h1>
    <p class="text-muted">{{ $t('staff.watched.text') }}</p>
    <UiProblem :problem="problem" :retry="load" />
    <UiProblem :problem="refusal" />
    <UiLoading v-if="!accounts && !problem" :label="$t('common.loading')" />
    <ul v-if="accounts?.length" class="card divide-y divide-line px-5">
      <li v-for="one in accounts" :key="one.account_id" class="flex flex-wrap items-center gap-x-4 gap-y-2 py-4">
        <div class="grow">
          <p class="font-semibold">{{ one.username || one.account_id }}</p>
          <p class="text-sm text-muted">
            {{ $t(`staff.watched.grades.${one.grade}`) }} · {{ $t(`staff.watched.reasons.${one.reason}`) }} ·
            {{ $t('staff.watched.until', { time: `${dayText(dayOf(one.until))} ${clockTime(one.until)}` }) }}
          </p>
        </div>
        <UiButton v-if="access.may('excuseAccount')" :disabled="pending" @click="excuse(one.account_id)">
          {{ $t('staff.watched.excuse') }}
        </UiButton>
      </li>
    </ul>
    <UiEmpty v-else-if="accounts" :heading="$t('staff.watched.empty')" />
    <UiNotice v-if="more">{{ $t('staff.watched.more') }}</UiNotice>
  </div>
</template>

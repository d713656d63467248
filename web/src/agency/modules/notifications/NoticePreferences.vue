<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { toast } from '@/console/composables/toast'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { hasRail } from '../../shared/rail'
import { getPreferences, setPreferences, type Preferences } from './api'

type Row = Preferences['kinds' | 'alerts'][number] & { required?: boolean }

const { list } = defineProps<{ list: 'kinds' | 'alerts' }>()

const { t } = useI18n()
const stored = useResource(getPreferences)
const rows = ref<Row[]>([])
watch(() => stored.data, (data) => (rows.value = data?.[list].filter(({ kind }) => kind !== 'disruption' || hasRail()).map((row) => ({ ...row })) ?? []))

const { run: save, pending, problem } = useAsyncAction(async () => {
  await setPreferences(rows.value.map(({ kind, page, email }) => ({ kind, page, email })))
  toast(t('c.ui.saved'))
})

const nameOf = ({ kind }: Row): string => t(`a.notifications.kinds.${kind}`)
const columns = computed((): Column<Row>[] => ['kind', 'page', 'email'].map((id) => ({ id, header: t(`a.notifications.preferences.${id}`) })))
</script>

<template>
  <AsyncContent v-slot="{ data }" :of="stored">
    <p v-if="!data[list].length" class="text-muted">{{ t('a.notifications.alerts.none') }}</p>
    <form v-else class="space-y-4" @submit.prevent="save">
      <p v-if="list === 'alerts'" class="text-muted">{{ t('a.notifications.alerts.text') }}</p>
      <UiNotice :tone="data.email_status === 'unconfirmed' ? 'warn' : 'info'">
        {{ t(`a.notifications.preferences.${data.email_status}`) }}
        <RouterLink v-if="data.email_status === 'unconfirmed'" to="/profile" class="link">{{ t('c.ui.myAccount') }}</RouterLink>
      </UiNotice>
      <DataTable :label="t('a.notifications.preferences.title')" :rows="rows" :columns="columns" :row-key="(row) => row.kind">
        <template #kind="{ row }">
          {{ nameOf(row) }}<span v-if="row.required" class="block text-sm text-muted">{{ t('a.notifications.preferences.required') }}</span>
        </template>
        <template #page="{ row }">
          <input v-model="row.page" type="checkbox" :disabled="row.required" :aria-label="`${nameOf(row)}: ${t('a.notifications.preferences.page')}`" class="size-5 align-middle accent-rail" />
        </template>
        <template #email="{ row }">
          <input
            v-model="row.email"
            type="checkbox"
            :disabled="data.email_status === 'not_configured'"
            :aria-label="`${nameOf(row)}: ${t('a.notifications.preferences.email')}`"
            class="size-5 align-middle accent-rail"
          />
        </template>
      </DataTable>
      <UiProblem :problem="problem" />
      <UiButton type="submit" variant="primary" :pending="pending">{{ t('c.ui.save') }}</UiButton>
    </form>
  </AsyncContent>
</template>

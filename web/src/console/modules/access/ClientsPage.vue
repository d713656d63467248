<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import { confirmAction } from '../../composables/confirm'
import { useFormat } from '../../composables/useFormat'
import { useList } from '../../composables/useList'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import AccessTabs from './AccessTabs.vue'
import { accessApi, type ApiClient, type ClientSecret } from './api'
import ClientDialog from './ClientDialog.vue'

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()
const editor = shallowRef<{ client?: ApiClient }>()
const issued = shallowRef<ClientSecret>()

const list = useList({ load: async (_, signal) => ({ rows: (await accessApi.clients(signal)).clients }) })
const columns = computed<Column<ApiClient>[]>(() => [
  { id: 'client_id', header: t('c.access.clients.id') },
  { id: 'title', header: t('c.access.clients.name') },
  { id: 'created', header: t('c.access.clients.created'), text: ({ created_at }) => format.dateTime(created_at), secondary: true },
  ...(access.may('putClient') || access.may('deleteClient') ? [{ id: 'actions', header: t('c.ui.actions') }] : []),
])

function saved(secret: ClientSecret) {
  issued.value = secret
  editor.value = undefined
  void list.reload()
}

async function remove({ client_id: name }: ApiClient) {
  const action = t('c.ui.delete')
  const text = t('c.access.clients.deleteText', { name })
  if (!(await confirmAction({ heading: action, text, action, danger: true, run: () => accessApi.deleteClient(name) }))) return
  if (issued.value?.client_id === name) issued.value = undefined
  await list.reload()
}
</script>

<template>
  <ConsolePage :description="t('c.access.clients.description')">
    <template v-if="list.rows && access.may('putClient')" #actions>
      <UiButton variant="primary" @click="editor = {}">{{ t('c.access.clients.add') }}</UiButton>
    </template>
    <AccessTabs />
    <UiNotice v-if="issued" tone="good">
      {{ t('c.access.clients.secret', { name: issued.client_id }) }}
      <code class="mt-2 block wrap-anywhere select-all">{{ issued.client_secret }}</code>
    </UiNotice>
    <DataTable :label="t('c.access.clients.title')" :columns="columns" :list="list" :row-key="(row) => row.client_id" :empty-heading="t('c.access.clients.empty')">
      <template #actions="{ row }">
        <div class="-my-2 -ms-4 flex flex-wrap">
          <UiButton v-if="access.may('putClient')" variant="quiet" :aria-label="`${t('c.access.clients.renew')}: ${row.client_id}`" @click="editor = { client: row }">
            {{ t('c.access.clients.renew') }}
          </UiButton>
          <UiButton v-if="access.may('deleteClient')" variant="quiet" :aria-label="`${t('c.ui.delete')}: ${row.client_id}`" @click="remove(row)">
            {{ t('c.ui.delete') }}
          </UiButton>
        </div>
      </template>
    </DataTable>
    <ClientDialog v-if="editor" :client="editor.client" :taken="list.rows?.map((row) => row.client_id) ?? []" @done="saved" @close="editor = undefined" />
  </ConsolePage>
</template>

<script setup lang="ts">
// Downloads one of the API's exports in the chosen format and the page's language.
import type { Query } from '@/api/contract'
import { useAsyncAction } from '@/composables/useAsyncAction'
import ActionMenu from '@/console/ui/ActionMenu.vue'
import { download } from '@/console/ui/download'
import { locale } from '@/i18n'
import UiProblem from '@/ui/UiProblem.vue'
import type { Scope } from '../../shared/useScope'

const props = defineProps<{ label: string; root: Scope['root']; table: string; query: Partial<Query<'/admin/agency/exports/{name}'>> }>()

const formats = { xlsx: 'Excel (XLSX)', csv: 'CSV', pdf: 'PDF' }
const { run, pending, problem } = useAsyncAction((format: string) =>
  download(`${props.root}/exports/{name}`, `${props.table}.${format}`, { path: { name: props.table }, query: { ...props.query, format, lang: locale.value } }),
)
const actions = Object.entries(formats).map(([format, text]) => ({ text, run: () => run(format) }))
</script>

<template>
  <ActionMenu :label="label" :actions="actions" :pending="pending" />
  <UiProblem :problem="problem" class="col-span-2 w-full" />
</template>

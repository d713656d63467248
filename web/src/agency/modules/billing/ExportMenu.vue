<script setup lang="ts">
// Downloads one of the API's exports in the chosen format and the page's language.
import { useAsyncAction } from '@/composables/useAsyncAction'
import ActionMenu from '@/console/ui/ActionMenu.vue'
import { download } from '@/console/ui/download'
import { locale } from '@/i18n'
import UiProblem from '@/ui/UiProblem.vue'

const props = defineProps<{ label: string; root: string; table: string; query: Record<string, string | undefined> }>()

const formats = { xlsx: 'Excel (XLSX)', csv: 'CSV', pdf: 'PDF' }
const { run, pending, problem } = useAsyncAction((format: string) =>
  download(`${props.root}/exports/${props.table}`, `${props.table}.${format}`, { ...props.query, format, lang: locale.value }),
)
const actions = Object.entries(formats).map(([format, text]) => ({ text, run: () => run(format) }))
</script>

<template>
  <ActionMenu :label="label" :actions="actions" :pending="pending" />
  <UiProblem :problem="problem" class="col-span-2 w-full" />
</template>

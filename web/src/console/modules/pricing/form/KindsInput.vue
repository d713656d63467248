<script setup lang="ts">
// A condition on the kind of service: patterns, and lines and carriers by their lasting ids.
import { computed } from 'vue'
import { useCatalogLoad, useWorkingDraft } from '../../catalog/workingDraft'
import CheckGroup from './CheckGroup.vue'
import ListInput from './ListInput.vue'

defineProps<{ path: string }>()
const kinds = defineModel<string[] | undefined>({ required: true })

const draft = useWorkingDraft()
const options = useCatalogLoad(async (signal) => {
  const [lines, carriers] = await Promise.all([draft.all('lines', {}, signal), draft.all('carriers', {}, signal)])
  return [...(carriers.length > 1 ? carriers : []).map(({ id, name }) => ({ value: `carrier:${id}`, text: name })), ...lines.map(({ id, name }) => ({ value: `line:${id}`, text: name }))]
})
const isId = (kind: string): boolean => /^(line|carrier):/.test(kind)

const part = (ofIds: boolean) =>
  computed({
    get: () => kinds.value?.filter((kind) => isId(kind) === ofIds),
    set(chosen) {
      const all = [...(kinds.value ?? []).filter((kind) => isId(kind) !== ofIds), ...(chosen ?? [])]
      kinds.value = all.length ? all : undefined
    },
  })
const [patterns, ids] = [part(false), part(true)]
</script>

<template>
  <ListInput v-model="patterns" :path="path" :label="$t('c.pricing.kinds')" />
  <CheckGroup v-if="options.data?.length" v-model="ids" class="col-span-full max-h-48 overflow-y-auto" :label="$t('c.catalog.line.title')" :options="options.data" />
</template>

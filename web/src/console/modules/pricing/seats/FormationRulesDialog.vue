<script setup lang="ts">
// The rules that give a formation to an imported service that names none.
import { computed, reactive } from 'vue'
import type { Entity } from '../../catalog/types'
import { useCatalogLoad, useWorkingDraft } from '../../catalog/workingDraft'
import DraftDialog from '../form/DraftDialog.vue'
import RowList from '../form/RowList.vue'
import SelectInput from '../form/SelectInput.vue'
import TextInput from '../form/TextInput.vue'
import { copyOf } from '../form/nestedForm'

const { entity } = defineProps<{ entity: Entity<'formation-rules'> }>()

const draft = useWorkingDraft()
const value = reactive(copyOf(entity))
const formations = useCatalogLoad((signal) => draft.all('formations', {}, signal))
const options = computed(() => (formations.data ?? []).map(({ name = '' }) => ({ value: name, text: name })))
</script>

<template>
  <DraftDialog :heading="$t('c.pricing.formations.rules')" :save="() => draft.save('formation-rules', undefined, value, value.etag)" wide>
    <RowList v-slot="{ row, index }" v-model="value.rules" :label="$t('c.pricing.firstMatch')" :hint="$t('c.pricing.patternHint')" :add-text="$t('c.pricing.addRule')" :create="() => ({ formation: value.default })" :max="1000" ordered>
      <div class="grid grid-cols-2 gap-3 sm:grid-cols-3">
        <TextInput v-model="row.kind" :path="`rules[${index}].kind`" :label="$t('c.pricing.kind')" />
        <TextInput v-model="row.number" :path="`rules[${index}].number`" :label="$t('c.pricing.number')" />
        <SelectInput v-model="row.formation" class="max-sm:col-span-2" :path="`rules[${index}].formation`" :label="$t('c.pricing.formations.one')" :options="options" />
      </div>
    </RowList>
    <SelectInput v-model="value.default" path="default" :label="$t('c.pricing.formations.fallback')" :options="options" />
  </DraftDialog>
</template>

<script setup lang="ts">
import { reactive } from 'vue'
import { keyOf } from '../../catalog/api'
import type { Entity, Values } from '../../catalog/types'
import { useWorkingDraft } from '../../catalog/workingDraft'
import DraftDialog from '../form/DraftDialog.vue'
import PeriodList from '../form/PeriodList.vue'
import TextInput from '../form/TextInput.vue'
import { copyOf } from '../form/nestedForm'

const { entity } = defineProps<{ entity?: Entity<'festivals'> }>()

const draft = useWorkingDraft()
const value = reactive<Partial<Values['festivals']>>(copyOf(entity ?? { periods: [{ from: '', until: '' }] }))
const save = () => draft.save('festivals', entity?.key ?? keyOf(value.name?.trim()), { periods: value.periods ?? [] }, entity?.etag)
</script>

<template>
  <DraftDialog :heading="$t(entity ? 'c.pricing.festivals.one' : 'c.pricing.festivals.add')" :save="save">
    <TextInput v-model="value.name" path="name" :label="$t('c.pricing.name')" :disabled="!!entity" required />
    <PeriodList v-model="value.periods" path="periods" :label="$t('c.pricing.festivals.periods')" />
  </DraftDialog>
</template>

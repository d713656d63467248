<script setup lang="ts">
import { reactive } from 'vue'
import { keyOf } from '../../catalog/api'
import type { Entity, Values } from '../../catalog/types'
import { useWorkingDraft } from '../../catalog/workingDraft'
import DraftDialog from '../form/DraftDialog.vue'
import StationList from '../form/StationList.vue'
import TextInput from '../form/TextInput.vue'

const { entity } = defineProps<{ entity?: Entity<'areas'> }>()

const draft = useWorkingDraft()
const value = reactive<Partial<Values['areas']>>({ name: entity?.name, stations: entity?.stations })
const save = () => draft.save('areas', entity?.key ?? keyOf(value.name?.trim()), { stations: value.stations ?? [] }, entity?.etag)
</script>

<template>
  <DraftDialog :heading="$t(entity ? 'c.pricing.areas.one' : 'c.pricing.areas.add')" :save="save">
    <TextInput v-model="value.name" path="name" :label="$t('c.pricing.name')" :disabled="!!entity" required />
    <StationList v-model="value.stations" path="stations" :label="$t('c.pricing.stations')" :names="entity?.station_names" required />
  </DraftDialog>
</template>

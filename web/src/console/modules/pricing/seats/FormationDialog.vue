<script setup lang="ts">
// The coaches of a formation in their order, with the capacity that results.
import { computed, ref } from 'vue'
import StatusTag from '@/console/ui/StatusTag.vue'
import { keyOf } from '../../catalog/api'
import type { Entity, Values } from '../../catalog/types'
import { useWorkingDraft } from '../../catalog/workingDraft'
import { usePricing } from '../context'
import DraftDialog from '../form/DraftDialog.vue'
import RowList from '../form/RowList.vue'
import SelectInput from '../form/SelectInput.vue'
import TextInput from '../form/TextInput.vue'
import { copyOf } from '../form/nestedForm'
import type { Block } from '../types'
import CoachThumbnail from './CoachThumbnail.vue'
import { placesByClass } from './layout'
import { totalPlaces, useCapacityText } from './useCapacity'

type Coach = Values['formations']['coaches'][number]

const { entity, isCopy, layouts } = defineProps<{ entity?: Entity<'formations'>; isCopy: boolean; layouts: Map<string, Block[]> }>()

const draft = useWorkingDraft()
const pricing = usePricing()
const capacityText = useCapacityText(pricing.className)
const stored = isCopy ? undefined : entity
const usualNumber = (index: number) => String(index + 1).padStart(2, '0')

const name = ref(stored?.name)
// Numbers that only count the coaches are left empty, so that they follow when coaches move.
const isCounted = entity?.coaches.every(({ number }, index) => number === usualNumber(index))
const coaches = ref<Coach[] | undefined>(entity && copyOf(entity.coaches).map((coach) => (isCounted ? { type: coach.type } : coach)))
const newCoach = (): Coach => ({ type: coaches.value?.at(-1)?.type ?? [...layouts.keys()][0] ?? '' })
coaches.value ??= [newCoach()]

const types = computed(() => [...layouts].map(([type, blocks]) => ({ value: type, text: `${type} · ${capacityText(blocks)}` })))
const blocks = computed(() => (coaches.value ?? []).flatMap(({ type }) => layouts.get(type) ?? []))
const save = () => draft.save('formations', stored?.key ?? keyOf(name.value?.trim()), { coaches: coaches.value ?? [] }, stored?.etag)
</script>

<template>
  <DraftDialog :heading="stored ? $t('c.pricing.formations.named', { name }) : $t('c.pricing.formations.add')" :save="save" wide>
    <TextInput v-if="!stored" v-model="name" path="name" :label="$t('c.pricing.name')" required />
    <RowList v-slot="{ row, index }" v-model="coaches" :label="$t('c.pricing.formations.coachesInOrder')" :add-text="$t('c.pricing.formations.addCoach')" :create="newCoach" :max="99" ordered>
      <div class="grid grid-cols-[4.5rem_minmax(0,1fr)] items-start gap-3 md:grid-cols-[5rem_minmax(0,1fr)_11rem]">
        <TextInput v-model="row.number" :path="`coaches[${index}].number`" :label="$t('c.pricing.formations.number')" :placeholder="usualNumber(index)" />
        <SelectInput v-model="row.type" :path="`coaches[${index}].type`" :label="$t('c.pricing.seats.type')" :options="types" />
        <div class="pt-6 max-md:hidden"><CoachThumbnail :blocks="layouts.get(row.type) ?? []" class="max-w-full!" /></div>
      </div>
    </RowList>
    <p role="status" class="flex flex-wrap items-center gap-2 border-t border-line pt-3">
      <strong>{{ $t('c.pricing.seats.places', { count: totalPlaces(blocks) }, totalPlaces(blocks)) }}</strong>
      <StatusTag v-for="[code, count] in placesByClass(blocks)" :key="code">{{ pricing.className(code) }} {{ count }}</StatusTag>
    </p>
  </DraftDialog>
</template>

<script setup lang="ts">
// The seat-map editor for one coach type.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { toast } from '@/console/composables/toast'
import PageSection from '@/console/ui/PageSection.vue'
import StatusTag from '@/console/ui/StatusTag.vue'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import { keyOf } from '../../catalog/api'
import EditProblem from '../../catalog/EditProblem.vue'
import type { Entity } from '../../catalog/types'
import { useWorkingDraft } from '../../catalog/workingDraft'
import { usePricing } from '../context'
import SelectInput from '../form/SelectInput.vue'
import TextInput from '../form/TextInput.vue'
import { copyOf, provideForm } from '../form/nestedForm'
import type { Block } from '../types'
import { useLeaveWarning } from '../useLeaveWarning'
import BerthsEditor from './BerthsEditor.vue'
import ListedEditor from './ListedEditor.vue'
import PassengerPreview from './PassengerPreview.vue'
import SeatRowsEditor from './SeatRowsEditor.vue'
import { kindOf, placesByClass, placesMax, placesOf, repeatedLabels } from './layout'
import { asListed, newBlock, setRowCount, tidied } from './layoutEdits'

const { original, isCopy } = defineProps<{ original?: Entity<'coach-layouts'>; isCopy: boolean }>()
defineEmits<{ reload: [] }>()

const { t } = useI18n()
const router = useRouter()
const draft = useWorkingDraft()
const pricing = usePricing()
const editors = { rows: SeatRowsEditor, berths: BerthsEditor, listed: ListedEditor }
const stored = isCopy ? undefined : original

const usualClass = (wanted: string) => (pricing.classOptions.find(({ value }) => value === wanted) ?? pricing.classOptions[0])?.value ?? ''
const withIds = (blocks: Block[]) => blocks.map((block) => ({ id: Symbol(), block }))

const type = ref(stored?.type)
const sections = ref(withIds(original ? copyOf(original.blocks) : [newBlock([], 'rows', usualClass('seat'))]))
const blocks = computed(() => sections.value.map(({ block }) => block))
const counts = computed(() => placesByClass(blocks.value))
const total = computed(() => [...counts.value.values()].reduce((sum, count) => sum + count, 0))

const fault = computed(() => {
  const repeated = repeatedLabels(blocks.value)
  if (repeated.length) return t('c.pricing.seats.repeated', { labels: repeated.slice(0, 6).join(', ') })
  if (blocks.value.some((block) => placesOf(block).length === 0)) return t('c.pricing.seats.emptySection')
  return total.value > placesMax ? t('c.pricing.seats.tooMany', { max: placesMax }) : undefined
})

function add(kind: 'rows' | 'berths') {
  const placeClass = kind === 'berths' ? usualClass('soft_sleeper') : (blocks.value.at(-1)?.class ?? usualClass('seat'))
  sections.value.push(...withIds([newBlock(blocks.value, kind, placeClass)]))
}

const state = () => JSON.stringify([type.value, blocks.value.map(tidied)])
let savedState = state()
useLeaveWarning(() => state() !== savedState)

const form = provideForm(() => draft.save('coach-layouts', stored?.key ?? keyOf(type.value?.trim()), { blocks: blocks.value.map(tidied) }, stored?.etag))

async function submit() {
  if (!(await form.submit())) return
  savedState = state()
  toast(t('c.pricing.savedToDraft'))
  await router.push('/catalog/seat-maps')
}
</script>

<template>
  <form class="space-y-4" novalidate @submit.prevent="submit">
    <fieldset :disabled="!draft.editable" class="min-w-0 space-y-4">
      <TextInput v-if="!stored" v-model="type" class="max-w-sm" path="type" :label="$t('c.pricing.seats.type')" :hint="$t('c.pricing.seats.typeHint')" required />
      <PageSection v-for="(section, index) in sections" :key="section.id" :heading="$t(`c.pricing.seats.section.${kindOf(section.block)}`, { n: index + 1 })">
        <template #actions>
          <UiButton v-if="kindOf(section.block) !== 'listed'" variant="quiet" @click="section.block = asListed(section.block)">{{ $t('c.pricing.seats.makeListed') }}</UiButton>
          <UiButton variant="quiet" @click="sections.splice(index, 1)">{{ $t('c.pricing.seats.removeSection') }}</UiButton>
        </template>
        <component :is="editors[kindOf(section.block)]" v-model="section.block" @rows="setRowCount(blocks, section.block, $event)">
          <SelectInput v-model="section.block.class" class="col-span-2" :path="`blocks[${index}].class`" :label="$t('c.pricing.class')" :options="pricing.classOptions" />
        </component>
      </PageSection>
      <UiNotice v-if="!sections.length">{{ $t('c.pricing.seats.noSections') }}</UiNotice>
      <div v-if="draft.editable" class="flex flex-wrap gap-2">
        <UiButton @click="add('rows')">{{ $t('c.pricing.seats.addRows') }}</UiButton>
        <UiButton @click="add('berths')">{{ $t('c.pricing.seats.addBerths') }}</UiButton>
      </div>
    </fieldset>

    <PageSection v-if="total > 0 && total <= placesMax" :heading="$t('c.pricing.seats.preview')"><PassengerPreview :blocks="blocks" /></PageSection>

    <div class="card sticky bottom-2 space-y-2 px-4 py-2 shadow-lg">
      <UiNotice v-if="fault" tone="warn">{{ fault }}</UiNotice>
      <EditProblem :problem="form.problem" @reload="$emit('reload')" />
      <div class="flex items-center justify-between gap-3">
        <p role="status" class="flex flex-wrap items-center gap-2">
          <strong class="text-lg">{{ $t('c.pricing.seats.places', { count: total }, total) }}</strong>
          <StatusTag v-for="[code, count] in counts" :key="code">{{ pricing.className(code) }} {{ count }}</StatusTag>
        </p>
        <UiButton v-if="draft.editable" type="submit" variant="primary" :pending="form.pending" :disabled="fault !== undefined">{{ $t('c.ui.save') }}</UiButton>
      </div>
    </div>
  </form>
</template>

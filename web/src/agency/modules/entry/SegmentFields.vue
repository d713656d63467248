<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { Plus, Undo2 } from '@lucide/vue'
import FormField from '@/console/ui/FormField.vue'
import UiButton from '@/ui/UiButton.vue'
import UiSelect from '@/ui/UiSelect.vue'
import type { Kind } from './api'
import { limits, segmentFrom, type Segment } from './draft'
import type { DraftErrors } from './draftErrors'
import { choices } from './labels'
import PlaceField from './PlaceField.vue'
import RemoveButton from './RemoveButton.vue'

const { kind } = defineProps<{ kind: Kind; isBooking: boolean; errors: DraftErrors }>()
const segments = defineModel<Segment[]>({ required: true })
const { t } = useI18n()

const shown = computed(() => segments.value.slice(0, limits[kind].segments))
const isHome = computed(() => segments.value.length > 1 && segments.value.at(-1)?.to === segments.value[0]?.from)

function add(to = ''): void {
  const last = segments.value.at(-1)
  segments.value = [...segments.value, segmentFrom({ from: last?.to, to, cabin: last?.cabin })]
}
</script>

<template>
  <div class="space-y-3">
    <div v-for="(segment, i) in shown" :key="i" role="group" :aria-label="t('a.entry.form.segment', { n: i + 1 })">
      <div v-if="shown.length > 1" class="flex items-center justify-between text-sm font-medium">
        {{ t('a.entry.form.segment', { n: i + 1 }) }}
        <RemoveButton :name="t('a.entry.form.segment', { n: i + 1 })" @click="segments = segments.filter((each) => each !== segment)" />
      </div>
      <div class="grid grid-cols-2 gap-3 @md:grid-cols-3 @2xl:auto-cols-fr @2xl:grid-flow-col @2xl:grid-cols-[1fr_1fr_10.5rem]">
        <PlaceField v-model="segment.from" :label="t('a.entry.form.from')" :kind="kind" :error="errors[`segments[${i}].from`]" />
        <PlaceField v-model="segment.to" :label="t('a.entry.form.to')" :kind="kind" :error="errors[`segments[${i}].to`]" />
        <FormField v-model="segment.date" type="date" :label="t('a.entry.form.date')" :error="errors[`segments[${i}].date`]" />
        <template v-if="kind === 'air'">
          <FormField v-model="segment.flight" :label="t('a.entry.form.flight')" :error="errors[`segments[${i}].flight`]" :placeholder="isBooking ? '' : t('a.entry.form.any')" maxlength="10" />
          <FormField v-model="segment.cabin" :label="t('a.entry.form.cabin')" :error="errors[`segments[${i}].cabin`]" :placeholder="t('a.entry.form.any')" maxlength="20" />
          <FormField v-if="!isBooking || segment.airline" v-model="segment.airline" :label="t('a.entry.form.airline')" :placeholder="t('a.entry.form.any')" maxlength="2" />
        </template>
        <template v-else>
          <FormField v-model="segment.train" :label="t('a.entry.form.train')" :error="errors[`segments[${i}].train`]" :placeholder="isBooking ? '' : t('a.entry.form.any')" maxlength="12" />
          <UiSelect
            v-model="segment.class"
            class="col-span-2"
            :label="t('a.entry.form.class')"
            :error="errors[`segments[${i}].class`]"
            :options="[{ value: '', text: isBooking ? '' : t('a.entry.form.any') }, ...choices('classes', segment.class)]"
          />
        </template>
      </div>
    </div>
    <div v-if="segments.length < limits[kind].segments" class="-ms-2 flex flex-wrap">
      <UiButton v-if="!isHome" variant="quiet" class="px-2!" @click="add(segments[0]?.from)"><Undo2 class="size-4" aria-hidden="true" />{{ t('a.entry.form.addReturn') }}</UiButton>
      <UiButton variant="quiet" class="px-2!" @click="add()"><Plus class="size-4" aria-hidden="true" />{{ t('a.entry.form.addSegment') }}</UiButton>
    </div>
  </div>
</template>

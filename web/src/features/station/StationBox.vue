<script setup lang="ts">
import { computed, ref, useId, useTemplateRef, watch } from 'vue'
import type { Station } from '@/api/types'
import { language } from '@/i18n'
import { placeName } from '@/i18n/placeName'
import { translationOf } from '@/i18n/translations'
import UiField from '@/ui/UiField.vue'
import UiProblem from '@/ui/UiProblem.vue'
import NamesakeHint from './NamesakeHint.vue'
import { useStationSearch } from './useStationSearch'

defineProps<{ label: string; error?: string }>()
const station = defineModel<Station | undefined>({ required: true })
const emit = defineEmits<{ accept: [] }>() // Enter was pressed, and the form may move on

const listId = useId()
const text = ref(placeName(station.value))
const open = ref(false)
const typed = ref(false)
const active = ref(0)
const input = useTemplateRef<HTMLInputElement>('input')
let hasMoved = false // through the options, since the field got the focus
const settlingText = ref<string>()
const { options, more, doubt, answered, problem, find, findNow } = useStationSearch()

const activeId = computed(() => (open.value && options.value[active.value] ? `${listId}-${active.value}` : undefined))

// The options are still those of an earlier text.
const outdated = computed(() => typed.value && answered.value !== text.value)
const nothing = computed(() => typed.value && answered.value === text.value && !options.value.length && !problem.value)
const unconfirmed = computed(() => typed.value && !open.value && doubt.value !== undefined)

// A name that the operator has given in this language needs no second one.
const otherName = (place: Station) =>
  !translationOf(place.name_en || place.name) && (placeName(place) !== place.name ? place.name : language.value === 'zh' && place.name_en !== place.name && place.name_en)

watch([station, language, () => placeName(station.value)], ([next]) => {
  if (!next && typed.value) return
  text.value = placeName(next)
  typed.value = false
})
watch(options, () => (active.value = 0))

function show(event: FocusEvent) {
  ;(event.target as HTMLInputElement).select()
  open.value = true
  hasMoved = false
  void findNow(typed.value ? text.value : '')
}

// Not v-model, which ignores text until its composition ends. Android keyboards compose every word.
function type(event: Event) {
  text.value = (event.target as HTMLInputElement).value
  typed.value = true
  open.value = true
  find(text.value)
}

function pick(next: Station) {
  station.value = next
  text.value = placeName(next)
  typed.value = false
  open.value = false
}

function move(event: KeyboardEvent, step: number) {
  if (event.isComposing) return // the arrow keys select among the input method's candidates
  event.preventDefault()
  const count = options.value.length
  hasMoved = true
  if (open.value && count) active.value = (active.value + step + count) % count
  open.value = true
}

function enter(event: KeyboardEvent) {
  if (!open.value || event.isComposing) return
  const option = options.value[active.value]
  const keepsStation = station.value && !typed.value && !hasMoved
  if (!outdated.value && !option && !keepsStation) return
  event.preventDefault()
  if (keepsStation) open.value = false
  else if (outdated.value) void settleOnce()
  else if (option) pick(option)
  emit('accept')
}

// Enter and the blur that follows it must not start two lookups, as the second would abort the first.
async function settleOnce(): Promise<void> {
  if (settlingText.value === text.value) return
  settlingText.value = text.value
  await settle()
  settlingText.value = undefined
}

// What was typed counts as its best match, so that leaving the field by Tab is enough. An ambiguous
// or misspelled text chooses nothing, and stays in the field to be corrected.
async function settle() {
  const wanted = text.value.trim()
  const [best] = wanted ? (answered.value === text.value ? options.value : await findNow(text.value)) : []
  if (best && !doubt.value) return pick(best)
  station.value = undefined
  if (best) return
  text.value = ''
  typed.value = false
}

function leave() {
  open.value = false
  if (typed.value) void settleOnce()
}

defineExpose({
  focus: (): void => input.value?.focus(),
  move,
  isSearching: computed(() => outdated.value && !problem.value),
  isSettling: computed(() => settlingText.value !== undefined),
  hasOptions: computed(() => !outdated.value && options.value.length > 0),
})
</script>

<template>
  <div class="relative min-w-0">
    <UiField v-slot="{ id, describedBy, invalid }" :label="label" :error="unconfirmed ? $t('search.missing') : error">
      <input
        :id="id"
        ref="input"
        :value="text"
        role="combobox"
        aria-autocomplete="list"
        :aria-expanded="open"
        :aria-controls="listId"
        :aria-activedescendant="activeId"
        :aria-describedby="describedBy"
        :aria-invalid="invalid"
        :placeholder="$t('search.placeholder')"
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        class="control min-h-13 text-lg font-semibold text-ellipsis placeholder:font-normal placeholder:text-muted"
        @focus="show"
        @input="type"
        @blur="leave"
        @keydown.down="move($event, 1)"
        @keydown.up="move($event, -1)"
        @keydown.enter="enter"
        @keydown.esc="open = false"
      />
    </UiField>
    <div
      v-show="open && (options.length || nothing || problem)"
      class="absolute inset-x-0 top-full z-10 mt-1 overflow-hidden rounded-xl border border-line bg-card shadow-lg sm:min-w-60"
    >
      <p v-if="!typed && options.length" class="px-4 pt-3 text-sm text-muted">{{ $t('search.popular') }}</p>
      <p v-if="typed && doubt" class="px-4 pt-3 text-sm text-muted">{{ $t(`search.${doubt}`) }}</p>
      <UiProblem :problem="problem" />
      <ul :id="listId" role="listbox" :aria-label="label" class="max-h-80 overflow-auto py-1">
        <li
          v-for="(option, index) in options"
          :id="`${listId}-${index}`"
          :key="option.code"
          role="option"
          :aria-selected="index === active"
          class="flex min-h-11 cursor-pointer flex-wrap content-center items-baseline justify-between gap-x-3 px-4 py-1 break-keep"
          :class="{ 'bg-rail-soft': index === active }"
          @pointerdown.prevent
          @pointermove="active = index"
          @click="pick(option)"
        >
          <span class="font-medium">{{ placeName(option) }}<NamesakeHint :place="option" class="ms-1" /></span>
          <span class="text-sm text-muted">{{ [otherName(option), option.whole && $t('search.wholeCity')].filter(Boolean).join(' · ') }}</span>
        </li>
      </ul>
      <p v-if="typed && more" class="px-4 pb-3 text-sm text-muted">{{ $t('search.moreStations') }}</p>
      <p v-if="nothing" class="px-4 py-3 text-muted">
        {{ $t('search.noStation', { query: text }) }}
      </p>
    </div>
  </div>
</template>

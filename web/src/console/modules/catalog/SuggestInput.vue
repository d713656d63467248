<script setup lang="ts">
// A text input that suggests entities while one types. Its arrow keys are left to the page until it
// has suggestions, which reka-ui's combobox does not allow, and the stop grid needs.
import { ref, shallowRef, useId } from 'vue'
import { useDebounceFn } from '@vueuse/core'

export interface Suggestion {
  value: string
  text: string
  note: string
}

defineOptions({ inheritAttrs: false })
const props = defineProps<{ search: (text: string) => Promise<Suggestion[]> }>()
const text = defineModel<string>({ required: true })
const emit = defineEmits<{ pick: [Suggestion] }>()

const listId = useId()
const suggestions = shallowRef<Suggestion[]>([])
const active = ref(-1)
let wanted: string | undefined

// A failed search shows no suggestions; the typed text is checked when it is used.
const suggest = useDebounceFn(async () => {
  const query = wanted
  const found = query ? await props.search(query).catch(() => []) : []
  if (query === wanted) [suggestions.value, active.value] = [found, -1]
}, 120)

function type(event: Event) {
  text.value = (event.target as HTMLInputElement).value
  wanted = (event.target as HTMLInputElement).value.trim()
  active.value = -1
  void suggest()
}

function close() {
  wanted = undefined
  suggestions.value = []
  active.value = -1
}

function pick(suggestion: Suggestion) {
  close()
  emit('pick', suggestion)
}

function press(event: KeyboardEvent) {
  const count = suggestions.value.length
  if (count === 0 || event.isComposing || event.altKey) return
  const chosen = suggestions.value[active.value]
  if (event.key === 'Tab' && chosen) return pick(chosen)
  if (event.key === 'ArrowDown') active.value = (active.value + 1) % count
  else if (event.key === 'ArrowUp') active.value = (Math.max(active.value, 0) + count - 1) % count
  else if (event.key === 'Escape') close()
  else if (event.key === 'Enter' && chosen) pick(chosen)
  else return
  event.preventDefault()
  event.stopPropagation()
}
</script>

<template>
  <div class="relative min-w-0">
    <input
      v-bind="$attrs"
      :value="text"
      role="combobox"
      autocomplete="off"
      aria-autocomplete="list"
      :aria-expanded="suggestions.length > 0"
      :aria-controls="listId"
      :aria-activedescendant="active < 0 ? undefined : `${listId}-${active}`"
      class="control"
      @input="type"
      @keydown="press"
      @blur="close"
    />
    <ul v-show="suggestions.length" :id="listId" role="listbox" :aria-label="$t('c.catalog.suggestions')" class="menu absolute start-0 top-full mt-1 min-w-full">
      <li
        v-for="(suggestion, index) in suggestions"
        :id="`${listId}-${index}`"
        :key="suggestion.value"
        role="option"
        :aria-selected="index === active"
        class="menu-item justify-between hover:bg-rail-soft aria-selected:bg-rail-soft"
        @mousedown.prevent="pick(suggestion)"
      >
        {{ suggestion.text }}<span class="text-sm text-muted">{{ suggestion.note }}</span>
      </li>
    </ul>
  </div>
</template>

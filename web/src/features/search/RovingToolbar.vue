<script setup lang="ts">
// A group of buttons that is one tab stop. The arrow keys, Home and End move within it.
import { onMounted, onUpdated, useTemplateRef } from 'vue'

defineProps<{ label: string }>()

const root = useTemplateRef<HTMLElement>('root')
let lastFocused: EventTarget | null = null

const buttons = (): HTMLElement[] => [...(root.value?.querySelectorAll<HTMLElement>('button:enabled') ?? [])]

function placeTabStop(): void {
  const all = buttons()
  const stop = all.find((each) => each === lastFocused) ?? all.find((each) => each.getAttribute('aria-pressed') === 'true') ?? all[0]
  for (const each of all) each.tabIndex = each === stop ? 0 : -1
}

function remember({ target }: FocusEvent): void {
  lastFocused = target
  placeTabStop()
}

function move(event: KeyboardEvent): void {
  if (event.altKey || event.ctrlKey || event.metaKey) return
  const all = buttons()
  const at = all.indexOf(event.target as HTMLElement)
  const targets: Record<string, number> = { ArrowLeft: at - 1, ArrowUp: at - 1, ArrowRight: at + 1, ArrowDown: at + 1, Home: 0, End: -1 }
  const to = targets[event.key]
  if (to === undefined) return
  event.preventDefault()
  all.at(to % all.length)?.focus()
}

onMounted(placeTabStop)
onUpdated(placeTabStop)
</script>

<template>
  <div ref="root" role="toolbar" :aria-label="label" @focusin="remember" @keydown="move">
    <slot />
  </div>
</template>

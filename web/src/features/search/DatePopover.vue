<script setup lang="ts">
// The panel of a calendar, under its positioned parent and inside the window. The parent also holds the button that opens it.
import { onBeforeUnmount, onMounted, useTemplateRef } from 'vue'

const windowMargin = 8

const emit = defineEmits<{ cancel: []; leave: [] }>()
const panel = useTemplateRef<HTMLElement>('panel')

function leaveIfOutside({ target }: Event): void {
  if (!panel.value?.parentElement?.contains(target as Node)) emit('leave')
}

onMounted(() => {
  document.addEventListener('pointerdown', leaveIfOutside)
  document.addEventListener('focusin', leaveIfOutside)
  if (!panel.value) return
  panel.value.style.right = `${Math.min(0, panel.value.getBoundingClientRect().left - windowMargin)}px`
})
onBeforeUnmount(() => {
  document.removeEventListener('pointerdown', leaveIfOutside)
  document.removeEventListener('focusin', leaveIfOutside)
})
</script>

<template>
  <div
    ref="panel"
    role="dialog"
    :aria-label="$t('date.choose')"
    class="absolute top-full right-0 z-20 mt-1 w-[min(23rem,calc(100vw-1rem))] rounded-xl border border-line bg-card p-2 shadow-lg sm:p-3"
    @keydown.esc.stop.prevent="emit('cancel')"
  >
    <slot />
  </div>
</template>

<script setup lang="ts">
import { useTemplateRef, watchEffect } from 'vue'
import { safeSvg } from './safeSvg'

// Scanners need black on real white, also in dark mode.
const { svg } = defineProps<{ svg: string; label: string }>()

const frame = useTemplateRef<HTMLElement>('frame')

watchEffect(() => {
  const picture = safeSvg(svg)
  if (!picture || !frame.value) return
  picture.setAttribute('class', 'size-full')
  frame.value.replaceChildren(picture)
})
</script>

<template>
  <div ref="frame" role="img" :aria-label="label" class="bg-[#fff]" />
</template>

<script setup lang="ts">
// A small drawing of a coach's places, from the front at the left.
import { computed } from 'vue'
import type { Block } from '../types'
import { placesOf } from './layout'

const { blocks } = defineProps<{ blocks: Block[] }>()

const dots = computed(() => {
  const classes = [...new Set(blocks.map((block) => block.class))]
  return blocks.flatMap((block) => {
    const across = [...(block.letters ?? '')].flatMap((letter, at) => (letter === '-' ? [] : [at]))
    return placesOf(block).map(({ row, column }) => ({ x: row * 6, y: (across[column] ?? column) * 5, isSecond: classes.indexOf(block.class) % 2 === 1 }))
  })
})
const size = computed(() => ({ width: Math.max(0, ...dots.value.map(({ x }) => x)) + 10, height: Math.max(0, ...dots.value.map(({ y }) => y)) + 10 }))
</script>

<template>
  <svg v-if="dots.length" v-bind="size" :viewBox="`0 0 ${size.width} ${size.height}`" class="max-w-56 rounded-lg border border-line-strong" aria-hidden="true">
    <rect v-for="({ x, y, isSecond }, index) in dots" :key="index" :x="x" :y="y + 3" width="4" height="4" rx="1" :class="isSecond ? 'fill-stripe' : 'fill-rail'" />
  </svg>
</template>

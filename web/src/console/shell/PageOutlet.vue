<script setup lang="ts">
// The current page, with what it throws shown above it.
import { onErrorCaptured, shallowRef, watch } from 'vue'
import { useRoute } from 'vue-router'
import { asProblem, type Problem } from '@/api/problem'
import UiProblem from '@/ui/UiProblem.vue'

const route = useRoute()
const failure = shallowRef<Problem>()

onErrorCaptured((error) => {
  failure.value = asProblem(error)
  return false
})
watch(() => route.fullPath, () => (failure.value = undefined))
</script>

<template>
  <UiProblem :problem="failure" class="mb-4" />
  <RouterView :key="route.path" />
</template>

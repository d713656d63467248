<script setup lang="ts">
import { watch } from 'vue'
import { useRoute } from 'vue-router'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { openConfirmation as open } from '../composables/confirm'
import FormDialog from '../ui/FormDialog.vue'

const route = useRoute()

const { run, pending, problem } = useAsyncAction(async () => {
  const confirmed = open.value
  await confirmed?.run?.()
  confirmed?.finish(true)
})

watch(open, () => (problem.value = undefined))
watch(() => route.path, () => pending.value || open.value?.finish(false))
</script>

<template>
  <FormDialog v-if="open" :heading="open.heading" :action="open.action" :danger="open.danger" :pending="pending" :problem="problem" @submit="run()" @close="open.finish(false)">
    <p v-if="open.text">{{ open.text }}</p>
  </FormDialog>
</template>

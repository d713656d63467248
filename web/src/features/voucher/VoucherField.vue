<script setup lang="ts">
// A form of its own for a voucher's code. `problem` is the refusal of the code last submitted.
import { computed, ref, watch } from 'vue'
import type { Problem } from '@/api/problem'
import { useProblemText } from '@/composables/useProblemText'
import { productText as pt } from '@/features/product/productText'
import UiButton from '@/ui/UiButton.vue'
import UiField from '@/ui/UiField.vue'

const { problem } = defineProps<{ action: string; pending: boolean; problem: Problem | undefined }>()
const emit = defineEmits<{ submit: [code: string] }>()

const problemText = useProblemText()
const typed = ref('')
const isSubmitted = ref(false)
watch(typed, () => (isSubmitted.value = false), { flush: 'sync' })

const error = computed(() => {
  if (!isSubmitted.value) return undefined
  return typed.value.trim() ? problem && problemText(problem) : pt('voucher.missing')
})

function submit(): void {
  isSubmitted.value = true
  if (typed.value.trim()) emit('submit', typed.value.trim())
}
</script>

<template>
  <form novalidate class="max-w-md" @submit.prevent="submit">
    <UiField v-slot="{ id, describedBy, invalid }" :label="pt('voucher.code')" :error="error">
      <div class="flex gap-2">
        <input :id="id" v-model="typed" maxlength="64" autocomplete="off" autocapitalize="characters" spellcheck="false" :aria-describedby="describedBy" :aria-invalid="invalid" class="control min-w-0 flex-1 uppercase" />
        <UiButton type="submit" :pending="pending">{{ action }}</UiButton>
      </div>
    </UiField>
    <p role="status" class="sr-only">{{ error }}</p>
  </form>
</template>

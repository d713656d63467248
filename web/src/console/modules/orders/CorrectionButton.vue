<script setup lang="ts">
// A button, and its dialog, that corrects a name or an email address. `save` gives the text that confirms it.
import { ref } from 'vue'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { toast } from '../../composables/toast'
import FormDialog from '../../ui/FormDialog.vue'
import FormField from '../../ui/FormField.vue'

const { save } = defineProps<{ what: 'name' | 'email' | 'contact'; current?: string; save: (value: string) => Promise<string> }>()

const isOpen = ref(false)
const value = ref('')
const { run, pending, problem } = useAsyncAction(async () => {
  toast(await save(value.value))
  close()
})

function close(): void {
  isOpen.value = false
  value.value = ''
  problem.value = undefined
}
</script>

<template>
  <button type="button" class="link block py-1 text-sm print:hidden" @click="isOpen = true">{{ $t(`c.orders.correct.${what}.action`) }}</button>
  <FormDialog v-if="isOpen" :heading="$t(`c.orders.correct.${what}.action`)" :action="$t('c.ui.save')" :disabled="!value.trim()" :pending="pending" :problem="problem" @submit="run" @close="close">
    <p class="font-normal text-muted">{{ $t(`c.orders.correct.${what}.text`) }}</p>
    <FormField v-model="value" :label="$t(`c.orders.correct.${what}.label`)" :hint="current && $t('c.orders.correct.current', { current })" :type="what === 'email' ? 'email' : 'text'" autocomplete="off" autofocus />
  </FormDialog>
</template>

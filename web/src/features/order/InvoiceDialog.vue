<script setup lang="ts">
import { reactive } from 'vue'
import { api } from '@/api/endpoints'
import type { Invoices } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { saveFile } from './saveFile'

const { orderId } = defineProps<{ orderId: string }>()
const emit = defineEmits<{ close: [] }>()

const form = reactive({ name: '', taxNumber: '' })
const last = ({ invoices }: Invoices) => invoices.filter(({ kind }) => kind === 'invoice').at(-1)

// The invoice that there is already says to whom.
const { run: recall } = useAsyncAction(async () => {
  const known = last(await api.invoices(orderId))
  if (known && !form.name) Object.assign(form, { name: known.buyer, taxNumber: known.tax_number })
})
void recall()

const { run: save, pending, problem } = useAsyncAction(async (as: 'pdf' | 'xml') => {
  const taxNumber = form.taxNumber.replace(/\s/g, '').toUpperCase()
  const made = last(await api.makeOutInvoice(orderId, { name: form.name.trim(), ...(taxNumber && { tax_number: taxNumber }) }))
  saveFile(await api.orderFile(orderId, `invoice.${as}`), `${made?.number}.${as}`)
  if (as === 'pdf') emit('close')
})
</script>

<template>
  <UiDialog :heading="$t('invoice.heading')" @close="$emit('close')">
    <form class="space-y-4" @submit.prevent="save('pdf')">
      <UiTextField v-model="form.name" :label="$t('invoice.name')" autocomplete="organization" />
      <UiTextField v-model="form.taxNumber" :label="$t('invoice.taxNumber')" :hint="$t('invoice.taxNumberHint')" />
      <p class="text-sm text-muted">{{ $t('invoice.text') }}</p>
      <UiProblem :problem="problem" />
      <div class="flex flex-wrap justify-end gap-3">
        <UiButton variant="quiet" :disabled="!form.name.trim() || pending" @click="save('xml')">{{ $t('invoice.data') }}</UiButton>
        <UiButton type="submit" variant="primary" :disabled="!form.name.trim()" :pending="pending">{{ $t('invoice.save') }}</UiButton>
      </div>
    </form>
  </UiDialog>
</template>

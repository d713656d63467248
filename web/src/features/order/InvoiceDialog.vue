<script setup lang="ts">
// The invoices and credit notes of a booking, and the form that requests an invoice.
import { computed, reactive } from 'vue'
import { api } from '@/api/endpoints'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useLoad } from '@/composables/useLoad'
import { language, operatorInChina } from '@/i18n'
import { countryOptions } from '@/i18n/countries'
import { dayText, money } from '@/i18n/format'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { saveFile } from './saveFile'

// The console brings its own `routes`.
type Routes = Pick<typeof api, 'invoices' | 'makeOutInvoice' | 'invoicesPdf'>
const { bookingId, reference, routes = undefined } = defineProps<{ bookingId: string; reference: string; routes?: Routes }>()
const emit = defineEmits<{ close: [] }>()

const source = routes ?? api
const formats = routes ? ['pdf'] : ['pdf', 'xml']
const { settings } = useSettingsStore()
const form = reactive({ name: '', address: '', country: settings?.country ?? '', taxNumber: '' })
const countries = computed(() => countryOptions(language.value, form.country))

const { data: issued, problem, load } = useLoad(async () => {
  const answer = await source.invoices(bookingId)
  const last = answer.invoices.filter(({ kind }) => kind === 'invoice').at(-1)
  if (last) Object.assign(form, { name: last.buyer, address: last.address ?? '', country: last.country ?? form.country, taxNumber: last.tax_number })
  return answer
})
void load()

const download = useAsyncAction(async (orderId: string, number: string, format: string) =>
  saveFile(await (format === 'pdf' ? source.invoicesPdf(bookingId, number) : api.invoiceXml(orderId, number)), `${number}.${format}`),
)

const request = useAsyncAction(async () => {
  const taxNumber = form.taxNumber.replace(/\s/g, '').toUpperCase()
  const address = form.address.trim()
  const { country } = form
  issued.value = await source.makeOutInvoice(bookingId, { name: form.name.trim(), language: language.value, ...(address && { address }), ...(country && { country }), ...(taxNumber && { tax_number: taxNumber }) })
  const [first, second] = issued.value.invoices
  saveFile(await source.invoicesPdf(bookingId), second ? `${reference}-invoices.pdf` : `${first?.number}.pdf`)
  emit('close')
})
</script>

<template>
  <UiDialog :heading="$t('invoice.heading')" @close="$emit('close')">
    <UiProblem v-if="problem" :problem="problem" :retry="load" />
    <UiLoading v-else-if="!issued" :label="$t('common.loading')" :rows="1" />
    <div v-else class="space-y-4">
      <p v-if="operatorInChina">{{ $t('invoice.fapiaoNotice', { operator: settings?.operator_name, reference }) }}</p>
      <ul v-if="issued.invoices.length" class="divide-y divide-line border-y border-line">
        <li v-for="{ number, kind, date, total, order_id } in issued.invoices" :key="number" class="flex items-center py-2">
          <p class="grow">
            {{ $t(`invoice.${kind}`) }} <span class="whitespace-nowrap">{{ number }}</span>
            <span class="block text-sm text-muted">{{ dayText(date) }} · {{ money(kind === 'invoice' ? total : { ...total, amount: -total.amount }) }}</span>
          </p>
          <UiButton v-for="format in formats" :key="format" variant="quiet" class="px-2!" :aria-label="`${number} ${format.toUpperCase()}`" @click="download.run(order_id, number, format)">
            {{ format.toUpperCase() }}
          </UiButton>
        </li>
      </ul>
      <p v-else-if="!issued.can_request">{{ $t('invoice.none') }}</p>
      <UiProblem :problem="download.problem.value" />
      <form v-if="issued.can_request" class="space-y-4" @submit.prevent="request.run()">
        <UiTextField v-model="form.name" :label="$t('invoice.name')" autocomplete="organization" />
        <UiTextField v-model="form.address" :label="$t('invoice.address')" :hint="$t('invoice.taxNumberHint')" autocomplete="street-address" />
        <UiSelect v-model="form.country" :label="$t('invoice.country')" :options="countries" />
        <UiTextField v-model="form.taxNumber" :label="$t('invoice.taxNumber')" :hint="$t('invoice.taxNumberHint')" />
        <slot />
        <p class="text-sm text-muted">{{ $t('invoice.text') }}</p>
        <UiProblem :problem="request.problem.value" />
        <div class="text-end">
          <UiButton type="submit" variant="primary" :disabled="!form.name.trim()" :pending="request.pending.value">{{ $t('invoice.save') }}</UiButton>
        </div>
      </form>
    </div>
  </UiDialog>
</template>

<script setup lang="ts">
// Decides a task whose outcome no terminal could tell. A wrong verdict books or charges twice, so
// nothing is preselected and the user confirms that they have looked.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { toast } from '@/console/composables/toast'
import { useForm } from '@/console/composables/useForm'
import CheckField from '@/console/ui/CheckField.vue'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import { useAccessStore } from '@/stores/access'
import { useSessionStore } from '@/stores/session'
import UiNotice from '@/ui/UiNotice.vue'
import { isWrite } from '../../shared/tasks'
import { inLedgerCurrency, ledgerAmount } from '../../shared/ledgerMoney'
import { retryTask, settleTask, type TaskDetail } from './api'
import { bookingOf } from './booking'
import { isFareInReview } from './fareReview'
import { typedCode } from './filters'
import { ticketNumbersIn } from './ticketNumbers'

type Verdict = 'done' | 'not_done' | 'again'

const { task } = defineProps<{ task: TaskDetail }>()
const emit = defineEmits<{ close: [] }>()

const { t } = useI18n()
const access = useAccessStore()
const isOwn = task.user === useSessionStore().username
const isTicketing = task.type === 'issue_ticket'
const isChange = task.type === 'change_ticket'
const isCancellation = task.type === 'cancel_passenger' || task.type === 'cancel_pnr'
const hasLimit = Number(task.fare_most) > 0
const isAmount = (text: string): boolean => /^\d+(\.\d{1,4})?$/.test(amountOf(text))
const isIssued = isFareInReview(task)
const verdicts = (['done', 'not_done', 'again'] as const).filter((each) => (each === 'again' ? access.may('retryTask') && !isIssued : !isOwn && access.may('settleTask')))
const amountOf = (text: string): string => typedCode(text).replace(/^\p{Sc}|元$|,(?=\d{3}\b)/gu, '').replace('。', '.')
const reported = isIssued ? bookingOf(task.result).tickets.filter(({ number }) => number).length : 0

const form = useForm({ verdict: '' as Verdict | '', pnr: '', fare: task.fare_reported ? String(Number(task.fare_reported)) : '', refund: '', tickets: String(reported || 1), ticket_numbers: '', reason: '', checked: false }, {
  validate({ verdict, pnr, fare, refund, tickets, ticket_numbers: numbers, reason }) {
    const isDone = verdict === 'done'
    return {
      pnr: isDone && task.type === 'book_pnr' && !/^[A-Z0-9]{5,6}$/.test(typedCode(pnr)) && t('a.tasks.invalid.pnr'),
      fare: isDone && (isTicketing || isChange) && !isAmount(fare) && t('c.ui.invalidAmount', { example: '500' }),
      refund: isDone && refund.trim() !== '' &&
        (task.is_office_lent && Number(amountOf(refund)) > 0 ? t('a.tasks.settle.lentOffice', { office: task.office }) : !isAmount(refund) && t('c.ui.invalidAmount', { example: '500' })),
      ticket_numbers: isDone && !ticketNumbersIn(numbers) && t('a.tasks.settle.invalidNumbers'),
      tickets: isDone && isTicketing && !numbers.trim() && !/^[1-9]\d?$/.test(typedCode(tickets)) && t('a.tasks.settle.invalidTickets'),
      reason: !reason.trim() && t('c.ui.required'),
    }
  },
  async submit({ verdict, pnr, fare, refund, tickets, ticket_numbers, reason: typed }) {
    const numbers = ticketNumbersIn(ticket_numbers)
    const reason = typed.trim()
    if (verdict === 'again') await retryTask(task.task_id, reason)
    else if (verdict === 'not_done') await settleTask(task.task_id, { verdict, reason })
    else if (verdict === 'done') {
      await settleTask(task.task_id, {
        verdict,
        reason,
        ...(task.type === 'book_pnr' && { pnr: typedCode(pnr) }),
        ...(isTicketing && { fare: amountOf(fare), ...(numbers?.length ? { ticket_numbers: numbers } : { tickets: Number(typedCode(tickets)) }) }),
        ...(isChange && { fare: amountOf(fare) }),
        ...(refund.trim() !== '' && { refund: amountOf(refund) }),
      })
    }
    toast(t('a.tasks.settle.saved'))
    emit('close')
  },
})
const numberCount = computed(() => ticketNumbersIn(form.values.ticket_numbers)?.length)
// The server names only the field of a well-formed refund that it refuses.
const refundError = computed(() => (form.errors.refund && isAmount(form.values.refund) && !task.is_office_lent ? t('a.tasks.settle.refundRefused') : form.errors.refund))
const mustCheck = isWrite(task.type)
const summary = computed(() => [t(`a.ui.types.${task.type}`), task.pnr, task.office, task.terminal_name, task.user].filter(Boolean).join(' · '))
</script>

<template>
  <FormDialog
    :heading="t('a.tasks.settle.heading', { id: task.task_id })"
    :action="t(form.values.verdict ? `a.tasks.settle.confirm.${form.values.verdict}` : 'c.ui.confirm')"
    :danger="form.values.verdict === 'again' && mustCheck"
    :disabled="!form.values.verdict || (mustCheck && !form.values.checked)"
    :pending="form.pending"
    :problem="form.problem"
    @submit="form.submit()"
    @close="emit('close')"
  >
    <p class="font-medium">{{ summary }}</p>
    <UiNotice v-if="isOwn">{{ t('a.tasks.settle.own') }}</UiNotice>
    <fieldset class="space-y-2">
      <legend class="mb-2">{{ t(isIssued ? 'a.tasks.settle.fareQuestion' : 'a.tasks.settle.question') }}</legend>
      <label v-for="verdict in verdicts" :key="verdict" class="flex cursor-pointer gap-3 rounded-lg border border-line px-3 py-2 has-checked:border-rail">
        <input v-model="form.values.verdict" type="radio" name="verdict" :value="verdict" class="mt-1 size-4 shrink-0" />
        <span>
          <span class="font-medium">{{ t(`a.tasks.settle.verdicts.${verdict}`) }}</span>
          <span class="block text-sm text-muted">{{ t(`a.tasks.settle.effects.${verdict}`, { fee: ledgerAmount(task.fee) }) }}</span>
        </span>
      </label>
      <p v-if="form.errors.verdict" role="alert" class="text-danger">{{ t('a.tasks.settle.alreadyPaid') }}</p>
    </fieldset>
    <template v-if="form.values.verdict === 'done'">
      <FormField v-if="task.type === 'book_pnr'" v-model="form.values.pnr" :label="t('a.tasks.fields.pnr')" :error="form.errors.pnr" autocomplete="off" />
      <div v-if="isTicketing" class="grid grid-cols-2 gap-3">
        <FormField
          v-model="form.values.ticket_numbers"
          :label="t('a.tasks.settle.numbers')"
          :hint="t(reported ? 'a.tasks.settle.numbersReported' : 'a.tasks.settle.numbersHint')"
          :error="form.errors.ticket_numbers"
          multiline
          spellcheck="false"
          class="col-span-2"
        />
        <FormField v-if="numberCount" :model-value="String(numberCount)" :label="t('a.tasks.ticketCount')" readonly />
        <FormField v-else v-model="form.values.tickets" :label="t('a.tasks.ticketCount')" :error="form.errors.tickets" inputmode="numeric" />
        <FormField
          v-model="form.values.fare"
          :label="t('a.tasks.settle.fare', inLedgerCurrency())"
          :hint="hasLimit ? t('a.tasks.settle.fareHint', { most: ledgerAmount(task.fare_most) }) : t('a.tasks.settle.noLimitHint')"
          :error="form.errors.fare && isAmount(form.values.fare) && Number(amountOf(form.values.fare)) > Number(task.fare_most) ? t('a.tasks.settle.userShort', { user: task.user }) : form.errors.fare"
          inputmode="decimal"
          autocomplete="off"
        />
      </div>
      <FormField v-if="isChange" v-model="form.values.fare" :label="t('a.tasks.settle.surcharge')" :hint="t('a.tasks.settle.fareHint', { most: ledgerAmount(task.fare_most) })" :error="form.errors.fare" inputmode="decimal" autocomplete="off" />
      <FormField v-if="isCancellation" v-model="form.values.refund" :label="t('a.tasks.settle.refund', inLedgerCurrency())" :hint="t('a.tasks.settle.refundHint')" :error="refundError" inputmode="decimal" autocomplete="off" />
    </template>
    <FormField v-model="form.values.reason" :label="t('a.tasks.reason')" :hint="t('a.tasks.reasonHint')" :error="form.errors.reason" maxlength="160" />
    <CheckField v-if="mustCheck" v-model="form.values.checked" :label="t('a.tasks.settle.checked')" />
  </FormDialog>
</template>

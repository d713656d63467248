<script setup lang="ts">
// The two steps of a change of funds: the form, then its confirmation.
import { computed, ref, shallowRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { toast } from '@/console/composables/toast'
import { useForm } from '@/console/composables/useForm'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import { useAccessStore } from '@/stores/access'
import { useSessionStore } from '@/stores/session'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useChanges } from '../../shared/live'
import { inLedgerCurrency, ledgerAmount } from '../../shared/ledgerMoney'
import { getMember, type MemberDetail } from '../users/api'
import { signedAmount, typedAmount } from './amounts'
import { changeFunds } from './api'
import UserField from './UserField.vue'

const { username } = defineProps<{ username: string }>()
const emit = defineEmits<{ close: [] }>()

const kinds = ['recharge', 'deduction', 'refund'] as const
const remarkBytesMax = 500

const { t } = useI18n()
const access = useAccessStore()
const session = useSessionStore()
const { announce } = useChanges()
const key = useIdempotencyKey()
const member = shallowRef<MemberDetail>()
const isConfirming = ref(false)

const form = useForm({ user: username, kind: 'recharge' as (typeof kinds)[number], amount: '', remark: '' }, {
  validate: ({ user, amount, remark }) => ({
    user: user ? user === session.username && t('a.billing.change.notOwn') : t('c.ui.required'),
    amount: !(Number(typedAmount(amount)) > 0) && t('c.ui.invalidAmount', { example: '500' }),
    remark: remark.trim() ? new TextEncoder().encode(remark.trim()).length > remarkBytesMax && t('a.billing.change.tooLong') : t('c.ui.required'),
  }),
  submit: async (): Promise<void> => (isConfirming.value ? save() : review()),
})
const amount = computed((): string => `${form.values.kind === 'deduction' ? '-' : ''}${typedAmount(form.values.amount) ?? '0'}`)
const isOverdrawn = computed((): boolean => form.values.kind === 'deduction' && Number(member.value?.balance) + Number(amount.value) + (access.hasBranchOnly ? 0 : Number(member.value?.credit)) < 0)
const kindOptions = computed(() => kinds.map((value) => ({ value, text: t(`a.billing.kinds.${value}`) })))
watch(() => form.errors, (errors) => Object.keys(errors).length > 0 && (isConfirming.value = false))

async function review(): Promise<void> {
  member.value = await getMember(form.values.user)
  isConfirming.value = true
}

async function save(): Promise<void> {
  const { user, kind, remark } = form.values
  const change = { kind, amount: amount.value, remark: remark.trim() }
  // The remark is no part of the key: correcting it after a lost answer must not pay twice.
  const { balance } = await changeFunds(user, change, key.keyFor([user, kind, change.amount]))
  key.done()
  toast(t('a.billing.change.done', { user, balance: ledgerAmount(balance) }))
  announce({ about: 'money' }) // the streams report only one's own balance
  emit('close')
}
</script>

<template>
  <FormDialog
    :heading="t('a.billing.change.action')" :action="t(isConfirming ? 'c.ui.confirm' : 'a.billing.change.review')" :pending="form.pending" :problem="form.problem"
    :disabled="isConfirming && isOverdrawn" :danger="isConfirming && form.values.kind === 'deduction'" @submit="form.submit" @close="emit('close')"
  >
    <div v-if="isConfirming && member" role="status" class="space-y-1 rounded-lg bg-paper p-4 text-center wrap-anywhere">
      <p>{{ t(`a.billing.kinds.${form.values.kind}`) }} · {{ member.user }}</p>
      <p class="text-3xl font-semibold">{{ signedAmount(amount) }}</p>
      <p class="text-muted">{{ t('a.billing.change.result', { before: ledgerAmount(member.balance), after: ledgerAmount(Number(member.balance) + Number(amount)) }) }}</p>
      <p v-if="isOverdrawn" class="text-danger">{{ t('a.billing.change.userShort', { user: member.user }) }}</p>
      <p>{{ form.values.remark }}</p>
      <UiButton variant="quiet" :disabled="form.pending" @click="isConfirming = false">{{ t('c.ui.edit') }}</UiButton>
    </div>
    <template v-else>
      <UiNotice v-if="access.hasBranchOnly">{{ t('a.billing.change.fromOwn') }}</UiNotice>
      <FormField v-if="username" :model-value="username" :label="t('a.ui.user')" :error="form.errors.user" readonly />
      <UserField v-else v-model="form.values.user" :error="form.errors.user" />
      <div class="grid grid-cols-2 gap-3">
        <UiSelect v-model="form.values.kind" :label="t('a.billing.kind')" :options="kindOptions" />
        <FormField v-model="form.values.amount" :label="t('a.billing.amountIn', inLedgerCurrency())" :error="form.errors.amount" inputmode="decimal" autocomplete="off" />
      </div>
      <FormField v-model="form.values.remark" :label="t('a.billing.remark')" :hint="t('a.billing.change.remarkHint')" :error="form.errors.remark" autocomplete="off" />
    </template>
  </FormDialog>
</template>

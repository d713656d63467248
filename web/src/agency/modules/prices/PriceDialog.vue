<script setup lang="ts">
// Adds or edits a price rule. With only a fee typed, it covers all operations and users of `scope`.
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { toast } from '@/console/composables/toast'
import { useForm } from '@/console/composables/useForm'
import { instantIn } from '@/console/composables/zonedTime'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import UiButton from '@/ui/UiButton.vue'
import UiSelect from '@/ui/UiSelect.vue'
import BranchSelect from '../../shared/BranchSelect.vue'
import { inLedgerCurrency } from '../../shared/ledgerMoney'
import { useMembership } from '../../shared/membership'
import { taskTypes, type TaskType } from '../../shared/tasks'
import { typedAmount } from '../billing/amounts'
import { useDays } from '../billing/useDays'
import UserField from '../billing/UserField.vue'
import { savePrice, type PriceFields, type PriceRule } from './api'
import { tiersFrom } from './tiers'

const { rule, scope } = defineProps<{ rule?: PriceRule; scope: string }>()
const emit = defineEmits<{ close: []; saved: [] }>()

const furtherTiersMax = 15

const { t } = useI18n()
const { zone } = useDays()
const membership = useMembership()
const [base, ...further] = (rule?.tiers ?? []).map(({ from, fee }) => ({ after: String(from), fee: String(Number(fee)) }))
const initial = {
  fee: base?.fee ?? '',
  tiers: further,
  charged: rule?.charged ?? 'on_success',
  type: (rule?.type ?? '') as TaskType | '',
  user: rule?.user ?? '',
  scope: rule && !rule.user ? rule.scope : scope,
  office: rule?.office ?? '',
  from: rule?.from?.slice(0, 16) ?? '',
  until: rule?.until?.slice(0, 16) ?? '',
}
type Values = typeof initial
const officeOf = (typed: string): string => typed.normalize('NFKC').replace(/\s/g, '').toUpperCase()

function fieldsOf(values: Values): PriceFields {
  // The field has no seconds, so a time that was not edited is sent as it was.
  const time = (name: 'from' | 'until'): string | undefined =>
    values[name] === initial[name] ? (rule?.[name] ?? undefined) : values[name] ? instantIn(zone, values[name]) : undefined
  return {
    charged: values.charged,
    tiers: values.charged === 'free' ? [] : (tiersFrom(values.fee, values.tiers) ?? []),
    type: values.type || undefined,
    ...(values.user ? { user: values.user } : { scope: values.scope }),
    office: officeOf(values.office) || undefined,
    from: time('from'),
    until: time('until'),
  }
}

// The server lets only an administrator of everything set a price that they would pay themselves.
function appliesToSelf(user: string, part: string): boolean {
  const own = scope === '/' ? undefined : membership.data
  return Boolean(own && (user ? user === own.user : `${own.scope}/`.startsWith(`${part.trim() || scope}/`)))
}

const form = useForm(initial, {
  validate: ({ charged, fee, tiers, user, scope: part, office, from, until }) => ({
    user: appliesToSelf(user, part) && t('a.prices.form.notOwn'),
    fee: charged !== 'free' && !typedAmount(fee) && t('c.ui.invalidAmount', { example: '0.50' }),
    tiers: charged !== 'free' && !tiersFrom('0', tiers) && t('a.prices.form.tiersInvalid'),
    office: !/^([A-Z]{3}\d{3})?$/.test(officeOf(office)) && t('a.prices.form.officeInvalid'),
    until: from !== '' && until !== '' && until <= from && t('a.prices.form.untilInvalid'),
  }),
  async submit(values) {
    await savePrice(rule?.price_id, fieldsOf(values))
    toast(t('c.ui.saved'))
    emit('saved')
  },
})

const typeOptions = computed(() => [{ value: '' as const, text: t('a.prices.allOperations') }, ...taskTypes.map((value) => ({ value, text: t(`a.ui.types.${value}`) }))])
const chargingOptions = computed(() => (['on_success', 'always', 'free'] as const).map((value) => ({ value, text: t(`a.prices.charging.${value}`) })))
// Opens for an error in it, and stays open while that is corrected.
const showsLimits = ref(Boolean(rule?.user || rule?.office || rule?.from || rule?.until) || appliesToSelf('', scope))
watch(() => form.errors, (errors) => (showsLimits.value ||= (['user', 'scope', 'office', 'from', 'until'] as const).some((name) => errors[name])))
</script>

<template>
  <FormDialog :heading="t(rule ? 'a.prices.edit' : 'a.prices.add')" :action="t('c.ui.save')" :pending="form.pending" :problem="form.problem" @submit="form.submit" @close="emit('close')">
    <div class="grid gap-3 sm:grid-cols-2">
      <UiSelect v-model="form.values.type" :label="t('a.ui.operation')" :options="typeOptions" />
      <UiSelect v-model="form.values.charged" :label="t('a.prices.charged')" :options="chargingOptions" />
    </div>
    <template v-if="form.values.charged !== 'free'">
      <FormField v-model="form.values.fee" :label="t('a.prices.form.fee', inLedgerCurrency())" :hint="t('a.prices.form.feeHint')" :error="form.errors.fee" inputmode="decimal" autocomplete="off" />
      <div v-for="(tier, index) in form.values.tiers" :key="index" role="group" :aria-label="`${t('a.prices.tiers')} ${index + 1}`" class="grid grid-cols-[1fr_1fr_auto] items-end gap-2">
        <FormField v-model="tier.after" :label="t('a.prices.form.after')" inputmode="numeric" autocomplete="off" />
        <FormField v-model="tier.fee" :label="t('a.prices.form.tierFee', inLedgerCurrency())" inputmode="decimal" autocomplete="off" />
        <UiButton variant="quiet" class="px-2!" @click="form.values.tiers.splice(index, 1)">{{ t('c.ui.delete') }}</UiButton>
      </div>
      <p v-if="form.errors.tiers" role="alert" class="text-sm text-danger">{{ form.errors.tiers }}</p>
      <UiButton v-if="form.values.tiers.length < furtherTiersMax" @click="form.values.tiers.push({ after: '', fee: '' })">{{ t('a.prices.form.addTier') }}</UiButton>
    </template>
    <details :open="showsLimits" @toggle="showsLimits = ($event.target as HTMLDetailsElement).open">
      <summary class="cursor-pointer py-2 font-medium text-rail">{{ t('a.prices.form.limits') }}</summary>
      <div class="grid gap-3 pt-1 sm:grid-cols-2">
        <UserField v-model="form.values.user" :placeholder="t('a.billing.allUsers')" :error="form.errors.user" class="sm:col-span-2" />
        <FormField v-model="form.values.office" :label="t('a.ui.office')" :placeholder="t('c.ui.all')" :error="form.errors.office" autocomplete="off" autocapitalize="characters" />
        <BranchSelect v-model="form.values.scope" :disabled="form.values.user !== ''" :label="t('a.prices.form.scope')" :hint="t('a.prices.form.scopeHint')" :error="form.errors.scope" />
        <FormField v-model="form.values.from" type="datetime-local" :label="t('a.prices.validFrom')" :error="form.errors.from" />
        <FormField v-model="form.values.until" type="datetime-local" :label="t('a.prices.validUntil')" :error="form.errors.until" />
      </div>
    </details>
  </FormDialog>
</template>

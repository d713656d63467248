<script setup lang="ts">
// The editor of one set of refund and change rules. Of a set that has been in force, only the end can change.
import { reactive, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { toast } from '@/console/composables/toast'
import CheckField from '@/console/ui/CheckField.vue'
import LinkButton from '@/console/ui/LinkButton.vue'
import PageSection from '@/console/ui/PageSection.vue'
import { addDays } from '@/i18n/format'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import EditProblem from '../../catalog/EditProblem.vue'
import type { Entity } from '../../catalog/types'
import { useWorkingDraft } from '../../catalog/workingDraft'
import { usePricing } from '../context'
import CheckGroup from '../form/CheckGroup.vue'
import KindsInput from '../form/KindsInput.vue'
import ListInput from '../form/ListInput.vue'
import RowList from '../form/RowList.vue'
import StationList from '../form/StationList.vue'
import TextInput from '../form/TextInput.vue'
import { copyOf, provideForm } from '../form/nestedForm'
import type { ChangeRules, RefundRules, RuleSet } from '../types'
import { useLeaveWarning } from '../useLeaveWarning'
import ChangeFields from './ChangeFields.vue'
import RefundFields from './RefundFields.vue'
import { longestFirst } from './leadTime'

interface Option {
  value: string
  text: string
}

// `product` is the one that a new set is for.
const { original, isCopy, newId, products, product } = defineProps<{ original?: Entity<'rule-sets'>; isCopy: boolean; newId: number; festivals: string[]; products: Option[]; product?: Option }>()
defineEmits<{ reload: [] }>()

const { t } = useI18n()
const router = useRouter()
const draft = useWorkingDraft()
const pricing = usePricing()
const stored = isCopy ? undefined : original
const isLocked = stored?.locked === true

const set = reactive<RuleSet>(copyOf(stored ?? { products: product && [product.value], ...original, id: undefined, name: product?.text ?? '', valid_from: pricing.today, valid_until: undefined }))
// A set may name products that have been deleted.
const productOptions = [...products, ...(set.products ?? []).filter((code) => !products.some(({ value }) => value === code)).map((value) => ({ value, text: value }))]
const refund = ref<RefundRules>(set.refund ?? { tiers: [{ at_least: '24h', percent: 0 }, { at_least: '0h', percent: 20 }] })
const change = ref<ChangeRules>(set.change ?? { tiers: [{ percent: 0 }] })
const allows = reactive({ refund: !original || set.refund !== undefined, change: !original || set.change !== undefined })

function edited(): RuleSet {
  if (isLocked) return { ...stored, valid_until: set.valid_until }
  return { ...set, refund: allows.refund ? { ...refund.value, tiers: longestFirst(refund.value.tiers ?? []) } : undefined, change: allows.change ? change.value : undefined }
}

function endError() {
  if (!set.valid_until || set.valid_until === stored?.valid_until) return false
  if (set.valid_until < set.valid_from) return t('c.pricing.form.endsEarly')
  return isLocked && set.valid_until < addDays(pricing.today, -1) && t('c.pricing.rules.endsInPast')
}

let savedState = JSON.stringify(edited())
useLeaveWarning(() => JSON.stringify(edited()) !== savedState)
const form = provideForm(() => draft.save('rule-sets', stored?.key ?? String(newId), edited(), stored?.etag))

async function submit() {
  if (!(await form.submit())) return
  savedState = JSON.stringify(edited())
  toast(t('c.pricing.savedToDraft'))
  await router.push('/catalog/rules')
}
</script>

<template>
  <form class="space-y-4" novalidate @submit.prevent="submit">
    <UiNotice v-if="isLocked && stored">
      <div class="flex flex-wrap items-center justify-between gap-3">
        <span>{{ $t('c.pricing.rules.locked') }}</span>
        <LinkButton v-if="draft.editable" :to="{ path: '/catalog/rules/editor', query: { copy: stored.key } }">{{ $t('c.pricing.rules.replace') }}</LinkButton>
      </div>
    </UiNotice>
    <PageSection :heading="$t('c.pricing.appliesTo')" :description="$t('c.pricing.rules.conditionsHint')">
      <fieldset :disabled="!draft.editable" class="min-w-0 space-y-4">
        <div class="grid gap-3 sm:grid-cols-3">
          <TextInput v-model="set.name" path="name" :label="$t('c.pricing.name')" :disabled="isLocked" required />
          <TextInput v-model="set.valid_from" type="date" path="valid_from" :label="$t('c.pricing.soldFrom')" :disabled="isLocked" required />
          <TextInput v-model="set.valid_until" type="date" path="valid_until" :label="$t('c.pricing.soldUntil')" :error="endError()" />
        </div>
        <fieldset :disabled="isLocked" class="min-w-0 space-y-4">
          <div class="grid gap-3 sm:grid-cols-3">
            <KindsInput v-model="set.kinds" path="kinds" />
            <ListInput v-model="set.numbers" path="numbers" :label="$t('c.pricing.numbers')" :hint="$t('c.pricing.patternHint')" />
            <StationList v-model="set.stations" path="stations" :label="$t('c.pricing.rules.stations')" :names="original?.station_names" />
          </div>
          <CheckGroup v-if="productOptions.length" v-model="set.products" path="products" :label="$t('c.pricing.products.title')" :hint="$t('c.pricing.rules.productsHint')" :options="productOptions" />
          <RowList v-slot="{ row, index }" v-model="set.pairs" :label="$t('c.pricing.rules.pairs')" :add-text="$t('c.pricing.rules.addPair')" :create="() => ({ ends: [] })">
            <StationList v-model="row.ends" class="max-w-md" :path="`pairs[${index}].ends`" :label="$t('c.pricing.rules.ends')" :exactly="2" required />
          </RowList>
        </fieldset>
      </fieldset>
    </PageSection>
    <fieldset :disabled="!draft.editable || isLocked" class="min-w-0 space-y-4">
      <PageSection :heading="$t('c.pricing.rules.refund')">
        <template #actions><CheckField v-model="allows.refund" :label="$t('c.pricing.rules.allowRefund')" /></template>
        <RefundFields v-if="allows.refund" v-model="refund" />
        <p v-else class="text-muted">{{ $t('c.pricing.rules.noRefund') }}</p>
      </PageSection>
      <PageSection :heading="$t('c.pricing.rules.change')">
        <template #actions><CheckField v-model="allows.change" :label="$t('c.pricing.rules.allowChange')" /></template>
        <ChangeFields v-if="allows.change" v-model="change" :festivals="festivals" />
        <p v-else class="text-muted">{{ $t('c.pricing.option.times.never') }}</p>
      </PageSection>
    </fieldset>
    <EditProblem :problem="form.problem" @reload="$emit('reload')" />
    <div v-if="draft.editable" class="flex justify-end">
      <UiButton type="submit" variant="primary" :pending="form.pending">{{ $t('c.ui.save') }}</UiButton>
    </div>
  </form>
</template>

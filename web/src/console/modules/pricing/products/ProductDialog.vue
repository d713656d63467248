<script setup lang="ts">
// A product with the fields of its kind. Its terms are saved with it, as a rule set.
import { computed, reactive, ref } from 'vue'
import CheckField from '@/console/ui/CheckField.vue'
import { keyOf } from '../../catalog/api'
import type { Entity } from '../../catalog/types'
import { useWorkingDraft } from '../../catalog/workingDraft'
import { nameOf, usePricing } from '../context'
import DraftDialog from '../form/DraftDialog.vue'
import ListInput from '../form/ListInput.vue'
import MoreOptions from '../form/MoreOptions.vue'
import NameFields from '../form/NameFields.vue'
import NumberInput from '../form/NumberInput.vue'
import SelectInput from '../form/SelectInput.vue'
import TextInput from '../form/TextInput.vue'
import { copyOf } from '../form/nestedForm'
import { extraCategories, type Product, type ProductKind } from '../types'
import { useOptions } from '../useOptions'
import ProductConditions from './ProductConditions.vue'
import RideScopeFields from './RideScopeFields.vue'
import TermsFields from './TermsFields.vue'
import type { ProductsData } from './productsLoad'
import { setsNaming, termsEdits, termsOf } from './terms'

const { kind, entity, data } = defineProps<{ kind: ProductKind; entity?: Entity<'products'>; data: ProductsData }>()

const draft = useWorkingDraft()
const pricing = usePricing()
const options = useOptions()
const value = ref<Product>(copyOf(entity ?? (kind === 'fare' ? { percent: 100 } : { kind })))
const ownSets = setsNaming(entity?.key, data.ruleSets, pricing.today)
const terms = reactive(termsOf(ownSets, pricing.today))
const hasTerms = kind === 'fare' || kind === 'pass'
const isCard = kind === 'pass' || kind === 'gift_card'
const isSeatFee = computed(() => value.value.category === 'seat_choice')

// The file leaves out a flag that has its usual value.
const flag = (name: 'default' | 'on_sale' | 'discounts' | 'without_reservation', usual: boolean) =>
  computed({ get: () => value.value[name] ?? usual, set: (next) => (value.value[name] = next === usual ? undefined : next) })
const isDefault = flag('default', false)
const isOnSale = flag('on_sale', true)
const boardsUnreserved = flag('without_reservation', false)
const takesDiscounts = flag('discounts', true)

// Without what the form hides.
function edited(): Product {
  const { name_zh, name_en, description_zh, description_en, percent, amount, discounts } = value.value
  if (isDefault.value) return { kind: value.value.kind, name_zh, name_en, description_zh, description_en, percent, amount, discounts, default: true }
  return { ...value.value, code: undefined, ...(isSeatFee.value && { capacity: undefined, per_ticket_max: undefined, seats: undefined }) }
}

function save() {
  const code = value.value.code?.trim() ?? ''
  const product = { code, name: nameOf({ ...value.value, key: code }) }
  const ruleEdits = hasTerms ? termsEdits(terms, product, data.ruleSets, pricing.today) : []
  return draft.apply([{ collection: 'products', key: entity?.key ?? keyOf(code), etag: entity?.etag, value: edited() }, ...ruleEdits])
}
</script>

<template>
  <DraftDialog :heading="entity ? nameOf(entity) : $t(`c.pricing.products.${kind}.add`)" :save="save" wide>
    <NameFields v-model:zh="value.name_zh" v-model:en="value.name_en" v-model:code="value.code" code-path="code" :is-new="!entity" />
    <div class="grid gap-3 sm:grid-cols-3">
      <SelectInput v-if="kind === 'extra'" v-model="value.category" path="category" :label="$t('c.pricing.products.category')" :options="options('category', extraCategories)" />
      <NumberInput v-if="kind === 'fare'" v-model="value.percent" path="percent" :label="$t('c.pricing.products.percent')" :hint="$t('c.pricing.products.percentHint')" :max="1000" required />
      <NumberInput v-model="value.amount" path="amount" :label="pricing.inCurrency($t(kind === 'fare' ? 'c.pricing.products.surcharge' : 'c.pricing.products.price'))" :hint="isCard ? undefined : $t('c.pricing.products.perLeg')" :decimals="pricing.exponent" :min="isCard ? 1 : 0" :required="isCard" />
      <NumberInput v-if="kind === 'extra'" v-model="value.percent" path="percent" :label="$t('c.pricing.products.extraPercent')" :max="1000" />
      <template v-if="kind === 'extra' && !isSeatFee">
        <NumberInput v-model="value.capacity" path="capacity" :label="$t('c.pricing.products.places')" :hint="$t('c.pricing.products.noLimit')" :max="10_000" />
        <NumberInput v-model="value.per_ticket_max" path="per_ticket_max" :label="$t('c.pricing.products.perTicket')" :hint="$t('c.pricing.products.perTicketHint')" :min="1" :max="9" />
        <ListInput v-model="value.seats" path="seats" class="sm:col-span-3" :label="$t('c.pricing.products.seats')" :hint="$t('c.pricing.products.seatsHint')" />
      </template>
      <template v-if="kind === 'pass'">
        <NumberInput v-model="value.rides" path="rides" :label="$t('c.pricing.products.rides')" :hint="$t('c.pricing.products.noLimit')" :min="1" :max="1000" />
        <NumberInput v-model="value.valid_days" path="valid_days" :label="$t('c.pricing.products.validDays')" :min="1" :max="1098" required />
        <NumberInput v-model="value.refund_fee_percent" path="refund_fee_percent" :label="$t('c.pricing.products.passFee')" :hint="$t('c.pricing.products.passFeeHint')" :max="100" />
      </template>
    </div>
    <CheckField v-if="kind === 'pass'" v-model="boardsUnreserved" :label="$t('c.pricing.products.withoutReservation')" :hint="$t('c.pricing.products.withoutReservationHint')" />
    <template v-if="kind === 'fare'">
      <CheckField v-model="isDefault" :label="$t('c.pricing.products.makeDefault')" :hint="$t('c.pricing.products.defaultHint')" />
      <div v-if="!isDefault" class="grid gap-3 sm:grid-cols-3">
        <NumberInput v-model="value.capacity" path="capacity" :label="$t('c.pricing.products.contingent')" :hint="$t('c.pricing.products.noLimit')" :max="10_000" />
        <NumberInput v-model="value.days_ahead_min" path="days_ahead_min" :label="$t('c.pricing.multipliers.aheadFrom')" :hint="$t('c.pricing.products.aheadHint')" :max="366" />
      </div>
    </template>
    <RideScopeFields v-if="kind === 'pass'" v-model="value" :areas="data.areas" :names="entity?.station_names" />
    <TermsFields v-if="hasTerms" :model-value="terms" :is-pass="kind === 'pass'" :set-key="ownSets[0]?.key" :code="entity?.key" />
    <MoreOptions>
      <div class="grid gap-3 sm:grid-cols-2">
        <TextInput v-model="value.description_zh" path="description_zh" :label="$t('c.pricing.products.descriptionZh')" />
        <TextInput v-model="value.description_en" path="description_en" :label="$t('c.pricing.products.descriptionEn')" />
      </div>
      <CheckField v-if="kind === 'fare'" v-model="takesDiscounts" :label="$t('c.pricing.products.takesDiscounts')" />
      <template v-if="!isDefault">
        <CheckField v-model="isOnSale" :label="$t('c.pricing.products.onSale')" />
        <RideScopeFields v-if="!isCard" v-model="value" :areas="data.areas" :names="entity?.station_names" />
        <ProductConditions v-model="value" :kind="kind" />
      </template>
    </MoreOptions>
  </DraftDialog>
</template>

import { computed, inject, provide, reactive, type InjectionKey } from 'vue'
import { useI18n } from 'vue-i18n'
import { locale } from '@/i18n'
import { money } from '@/i18n/format'
import { useSettingsStore } from '@/stores/settings'
import { useCatalogLoad, useWorkingDraft } from '../catalog/workingDraft'
import { passengerTypes } from './types'

// The name of a product or a passenger type, which may have only one.
export const nameOf = ({ name_zh, name_en, key }: { name_zh?: string | null; name_en?: string | null; key: string }) =>
  (locale.value === 'zh' ? name_zh || name_en : name_en || name_zh) || key

// The built-in types come first, as in the shop.
const typeRank = ({ key }: { key: string }) => [...passengerTypes, key].indexOf(key)

function createContext() {
  const draft = useWorkingDraft()
  const store = useSettingsStore()
  const { t } = useI18n()
  const resource = useCatalogLoad(async (signal) => {
    const [classes, types, fareSettings] = await Promise.all([draft.all('classes', {}, signal), draft.all('passenger-types', {}, signal), draft.get('fare-settings', undefined, signal)])
    return { classes, types: types.sort((a, b) => typeRank(a) - typeRank(b)), fareSettings }
  })
  const currency = computed(() => resource.data?.fareSettings.currency ?? 'XXX')
  const exponent = computed(() => resource.data?.fareSettings.currency_exponent ?? 2)
  const classOptions = computed(() =>
    (resource.data?.classes ?? []).map((each) => ({ value: each.code ?? each.key, text: locale.value === 'zh' ? each.name_zh : each.name_en })),
  )
  const typeOptions = computed(() => (resource.data?.types ?? []).map((each) => ({ value: each.key, text: nameOf(each) })))
  return reactive({
    resource: computed(() => resource),
    classes: computed(() => resource.data?.classes ?? []),
    fareSettings: computed(() => resource.data?.fareSettings),
    classOptions,
    types: computed(() => resource.data?.types ?? []),
    typeOptions,
    currency,
    exponent,
    today: computed(() => store.settings?.today ?? ''),
    className: (code?: string | null) => (code ? (classOptions.value.find(({ value }) => value === code)?.text ?? code) : t('c.pricing.any')),
    typeName: (code: string) => typeOptions.value.find(({ value }) => value === code)?.text ?? code,
    money: (amount: number) => money({ amount, currency: currency.value, exponent: exponent.value }),
    inCurrency: (label: string) => t('c.pricing.inCurrency', { label, currency: currency.value }),
  })
}

// What every pricing page needs of the working draft: its classes, its passenger types, and its currency, which may not be in force yet.
const contextKey: InjectionKey<ReturnType<typeof createContext>> = Symbol('pricing')

export function providePricing() {
  const context = createContext()
  provide(contextKey, context)
  return context
}

export function usePricing() {
  const context = inject(contextKey)
  if (!context) throw new Error('usePricing needs a page that calls providePricing')
  return context
}

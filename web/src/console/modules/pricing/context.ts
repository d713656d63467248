import { computed, inject, provide, reactive, type InjectionKey } from 'vue'
import { useI18n } from 'vue-i18n'
import { locale } from '@/i18n'
import { money } from '@/i18n/format'
import { useSettingsStore } from '@/stores/settings'
import { useCatalogLoad, useWorkingDraft } from '../catalog/workingDraft'

function createContext() {
  const draft = useWorkingDraft()
  const store = useSettingsStore()
  const { t } = useI18n()
  const resource = useCatalogLoad(async (signal) => {
    const [classes, fareSettings] = await Promise.all([draft.all('classes', {}, signal), draft.get('fare-settings', undefined, signal)])
    return { classes, fareSettings }
  })
  const currency = computed(() => resource.data?.fareSettings.currency ?? 'XXX')
  const exponent = computed(() => resource.data?.fareSettings.currency_exponent ?? 2)
  const classOptions = computed(() =>
    (resource.data?.classes ?? []).map((each) => ({ value: each.code ?? each.key, text: locale.value === 'zh' ? each.name_zh : each.name_en })),
  )
  return reactive({
    resource: computed(() => resource),
    classes: computed(() => resource.data?.classes ?? []),
    fareSettings: computed(() => resource.data?.fareSettings),
    classOptions,
    currency,
    exponent,
    today: computed(() => store.settings?.today ?? ''),
    className: (code?: string | null) => (code ? (classOptions.value.find(({ value }) => value === code)?.text ?? code) : t('c.pricing.any')),
    money: (amount: number) => money({ amount, currency: currency.value, exponent: exponent.value }),
    inCurrency: (label: string) => t('c.pricing.inCurrency', { label, currency: currency.value }),
  })
}

// What every pricing page needs of the working draft: its classes, and its currency, which may not be in force yet.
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

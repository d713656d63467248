import { locale } from '@/i18n'

export function currencyOptions() {
  const names = new Intl.DisplayNames(locale.value, { type: 'currency' })
  return Intl.supportedValuesOf('currency').map((value) => ({ value, text: `${value} · ${names.of(value)}` }))
}

import { useI18n } from 'vue-i18n'
import { usePricing } from './context'
import { passengerTypes } from './types'

// The options of a select, whose texts are the messages `c.pricing.option.GROUP.VALUE`.
export function useOptions() {
  const { t } = useI18n()
  return <const Value extends string>(group: string, values: readonly Value[]) => values.map((value) => ({ value, text: t(`c.pricing.option.${group}.${value}`) }))
}

// The draft's built-in passenger types. Only those can have fare rules.
export function usePassengerOptions() {
  const pricing = usePricing()
  return () => passengerTypes.filter((type) => pricing.types.some(({ key }) => key === type)).map((value) => ({ value, text: pricing.typeName(value) }))
}

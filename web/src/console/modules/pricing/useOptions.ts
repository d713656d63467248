import { useI18n } from 'vue-i18n'
import { passengerTypes } from './types'

// The options of a select, whose texts are the messages `c.pricing.option.GROUP.VALUE`.
export function useOptions() {
  const { t } = useI18n()
  return <const Value extends string>(group: string, values: readonly Value[]) => values.map((value) => ({ value, text: t(`c.pricing.option.${group}.${value}`) }))
}

export function usePassengerOptions() {
  const { t } = useI18n()
  return () => passengerTypes.map((value) => ({ value, text: t(`passenger.types.${value}`) }))
}

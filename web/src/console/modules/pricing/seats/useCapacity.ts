import { useI18n } from 'vue-i18n'
import type { Block } from '../types'
import { placesByClass } from './layout'

export const totalPlaces = (blocks: Block[]) => [...placesByClass(blocks).values()].reduce((sum, count) => sum + count, 0)

// "First class 28 · Business 5"
export function useCapacityText(className: (code: string) => string) {
  const { t } = useI18n()
  return (blocks: Block[]) => [...placesByClass(blocks)].map(([code, count]) => `${className(code)} ${count}`).join(' · ') || t('c.pricing.seats.none')
}

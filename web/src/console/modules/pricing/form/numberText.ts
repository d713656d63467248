import { amountText } from '@/console/ui/amountText'

// Like amountText, without zeros that say nothing: 19.90, 20, 0.443.
export function decimalText(value: number, decimals: number): string {
  const text = amountText(value, decimals)
  return decimals === 0 ? text : text.replace(/\.0+$/, '').replace(/(\.\d\d\d*?)0+$/, '$1')
}

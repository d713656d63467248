import type { Setting } from './api'

export const isAmount = ({ standard }: Setting): boolean => /^\d+\.\d{4}$/.test(standard)
export const isCurrency = ({ key }: Setting): boolean => key === 'money.currency'
export const isSwitch = ({ standard }: Setting): boolean => standard === 'true' || standard === 'false'

// "100.0000" as people write it.
export const editable = (setting: Setting, value: string): string => (isAmount(setting) ? value.replace(/\.?0+$/, '') : value)

// The value to send for what was typed, or undefined if it is no number within the setting's bounds.
export function typedValue(setting: Setting, typed: string): string | undefined {
  if (isCurrency(setting)) return typed.normalize('NFKC').trim().toUpperCase()
  if (setting.least === undefined) return typed
  const text = typed.normalize('NFKC').replace('。', '.').replace(/^\s*\p{Sc}|\s|,(?=\d{3}(?!\d))/gu, '')
  if (!(isAmount(setting) ? /^\d+(\.\d{1,4})?$/ : /^\d+$/).test(text)) return undefined
  return Number(text) >= Number(setting.least) && Number(text) <= Number(setting.most) ? String(Number(text)) : undefined
}

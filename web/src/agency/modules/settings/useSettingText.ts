import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import { locale } from '@/i18n'
import { useBranches } from '../../shared/branches'
import { inLedgerCurrency, ledgerAmount } from '../../shared/ledgerMoney'
import { everywhere, type Setting } from './api'
import { isAmount, isCurrency, isSwitch } from './typedValue'

// The words for a setting. One that this page does not know is shown with the server's own text.
export function useSettingText() {
  const { t, te } = useI18n()
  const branches = useBranches()
  const format = useFormat()
  const known = (key: string): string | undefined => (te(`a.settings.${key}`) ? t(`a.settings.${key}`) : undefined)
  const unit = (setting: Setting): string => (isAmount(setting) ? inLedgerCurrency().currency : setting.unit && (known(`units.${setting.unit}`) ?? setting.unit))

  return {
    unit,
    group: (name: string): string => known(`groups.${name}`) ?? name,
    label: (setting: Setting): string => known(`items.${setting.key}.label`) ?? setting[`text_${locale.value}`],
    help: ({ key }: Setting): string | undefined => known(`items.${key}.help`),
    scope: (scope: string): string => (scope === everywhere ? t('a.settings.everywhere') : branches.nameOf(scope)),
    value(setting: Setting, value: string): string {
      if (setting.choices) return known(`choices.${value}`) ?? value
      if (isCurrency(setting)) return value
      if (isSwitch(setting)) return t(value === 'true' ? 'a.settings.on' : 'a.settings.off')
      return isAmount(setting) ? ledgerAmount(value) : `${format.number(Number(value))} ${unit(setting)}`.trim()
    },
  }
}

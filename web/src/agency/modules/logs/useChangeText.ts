import { useI18n } from 'vue-i18n'
import { ledgerAmount } from '../../shared/ledgerMoney'
import zh from './zh'

const wordsMax = 4
// The values of these fields are codes. All others are what somebody typed.
const codedFields = new Set(['status', 'types', 'type', 'charged', 'mode', 'kind', 'role', 'enabled', 'open', 'simple', 'granted', 'suspended', 'may_omit_time', 'always_200', 'until', 'verdict'])

// The server's summary of a change, "subject: field old -> new, field value", in the reader's language.
export function useChangeText(): (summary: string) => string {
  const { t, te } = useI18n()
  const term = (key: string): string | undefined => (Object.hasOwn(zh.terms, key) ? t(`a.logs.terms.${key}`) : undefined)
  const known = (key: string): string | undefined => (/^[\w.]+$/.test(key) && te(key) ? t(key) : undefined)
  const code = (word: string): string => known(`a.ui.types.${word}`) ?? term(word) ?? word
  const tierText = (_: string, fee: string, n: string): string => (n === '0' ? ledgerAmount(fee) : t('a.logs.tier', { fee: ledgerAmount(fee), n }))

  function clauseText(clause: string): string {
    const words = clause.replace(/(\d+\.\d{4}) from (\d+)/g, tierText).replace(/^(fare|refund) (\d+\.\d{4})$/, (_, field: string, amount: string) => `${field} ${ledgerAmount(amount)}`).replace('for good', 'for_good').replace(' -> ', ' → ').split(' ')
    for (let count = Math.min(wordsMax, words.length); count > 0; count--) {
      const key = words.slice(0, count).join('_')
      const label = term(key) ?? known(`a.settings.items.${key}.label`)
      if (label) return [label, ...words.slice(count).map((word) => (codedFields.has(key) ? code(word) : word))].join(' ')
    }
    return words.join(' ')
  }
  return (summary) =>
    summary.replace(/^(office \w+) for /, '$1, user ').replace(/^(task \w+) again/, '$1, again').replace(/^(\d+) callbacks/, 'callbacks $1').split(/[:,] /).map(clauseText).join(' · ')
}

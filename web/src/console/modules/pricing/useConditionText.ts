import { useI18n } from 'vue-i18n'

type Part = string | false | undefined

// Short descriptions of the conditions of a rule, for its row in a table.
export function useConditionText(className: (code: string) => string) {
  const { t } = useI18n()
  const list = (key: string, items: string[] | undefined): Part => Boolean(items?.length) && t(`c.pricing.condition.${key}`, { items: items?.join(', ') })
  return {
    list,
    ofService: ({ kinds, numbers, classes }: { kinds?: string[]; numbers?: string[]; classes?: string[] }): Part[] => [
      list('kinds', kinds),
      list('numbers', numbers),
      classes?.map(className).join(', '),
    ],
    period: (from?: string, until?: string): Part =>
      from && until ? `${from} – ${until}` : (from && t('c.pricing.condition.from', { from })) || (until && t('c.pricing.condition.until', { until })),
    join: (parts: Part[]) => parts.filter(Boolean).join(' · ') || t('c.pricing.condition.always'),
  }
}

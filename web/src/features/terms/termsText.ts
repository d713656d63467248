import { computed, type ComputedRef } from 'vue'
import { useI18n } from 'vue-i18n'
import type { TicketTerms } from '@/api/types'
import { addDays, clockTime, dayOf, dayText, money } from '@/i18n/format'

type RefundPeriod = TicketTerms['refunds'][number]
type ChangePeriod = TicketTerms['changes'][number]

// One of refunds and changes: what applies now, the fees period by period, and further conditions.
export interface TermsTopic {
  heading: string
  headline: string
  free: boolean
  rows: { when: string; lines: string[] }[]
  notes: string[]
}

// The end of a day is 24:00 of that day, as in timetables.
export const deadline = (at: string): string =>
  clockTime(at) === '00:00' ? `${dayText(addDays(dayOf(at), -1))} 24:00` : `${dayText(dayOf(at))} ${clockTime(at)}`

export function useTermsText(terms: () => TicketTerms | undefined): ComputedRef<TermsTopic[]> {
  const { t } = useI18n()

  function refundFee({ percent, fee }: RefundPeriod): string {
    if (percent === 0) return t('terms.noFee')
    return fee ? t('terms.feeAmount', { amount: money(fee) }) : t('terms.feePercent', { percent })
  }

  function changeFee(rate: ChangePeriod['later']): string {
    if (!rate) return t('terms.notAllowed')
    return rate.percent === 0 ? t('terms.noFee') : t(`terms.changeFee.${rate.of}`, { percent: rate.percent })
  }

  function changeLines({ not_later, later }: ChangePeriod): string[] {
    const [sameDay, laterDay] = [changeFee(not_later), changeFee(later)]
    return sameDay === laterDay ? [sameDay] : [t('terms.toSameDay', { fee: sameDay }), t('terms.toLaterDay', { fee: laterDay })]
  }

  function rows<Period extends { before: string }>(periods: Period[], lines: (period: Period) => string[]): TermsTopic['rows'] {
    const listed = periods.map((period) => ({ when: t('terms.before', { time: deadline(period.before) }), lines: lines(period) }))
    return listed.length ? [...listed, { when: t('terms.after'), lines: [t('terms.notAllowed')] }] : []
  }

  function refunds({ refunds: periods, minimum_refund_fee: minimum }: TicketTerms): TermsTopic {
    const [current] = periods
    const free = current?.percent === 0
    const values = current && { time: deadline(current.before), fee: refundFee(current) }
    const hasMinimum = minimum.amount > 0 && periods.some(({ percent }) => percent > 0)
    return {
      heading: t('terms.refunds'),
      headline: values ? t(free ? 'terms.refundFree' : 'terms.refundWithFee', values) : t('terms.noRefund'),
      free,
      rows: rows(periods, (period) => [refundFee(period)]),
      notes: hasMinimum ? [t('terms.minimumFee', { amount: money(minimum) })] : [],
    }
  }

  function changes(all: TicketTerms): TermsTopic {
    const [current] = all.changes
    const last = all.changes.at(-1)
    const heading = t('terms.changes')
    if (!current || !last) return { heading, headline: t('terms.noChange'), free: false, rows: [], notes: [] }
    const free = current.not_later?.percent === 0 && current.later?.percent === 0
    const destinationBefore = all.destination_changeable_before
    const notes = [
      t(all.fee_on_cheaper_fare ? 'terms.differenceLessFee' : 'terms.difference'),
      all.one_change_only && t('terms.oneChange'),
      !all.origin_changeable && t('terms.originFixed'),
      destinationBefore ? t('terms.destinationBefore', { time: deadline(destinationBefore) }) : t('terms.destinationFixed'),
      all.refund_after_change !== 'allowed' && t(`terms.refundAfterChange.${all.refund_after_change}`),
    ]
    return {
      heading,
      headline: free ? t('terms.changeFree', { time: deadline(current.before) }) : t('terms.changeWithFee', { time: deadline(last.before) }),
      free,
      rows: rows(all.changes, changeLines),
      notes: notes.filter((note) => note !== false),
    }
  }

  return computed(() => {
    const all = terms()
    return all ? [refunds(all), changes(all)] : []
  })
}

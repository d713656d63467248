import { inject, type InjectionKey, type Ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import { duration } from '@/i18n/format'
import { ledger, ledgerAmount } from '../../shared/ledgerMoney'
import { labelOf } from '../entry/labels'
import { offerName } from './offerName'
import { normalKey } from './resultKeys'
import { isEmpty, isObject, isScalar, type JsonObject } from './resultShape'
import zh from './zh'

interface FieldText {
  label: (key: string) => string
  // On one line, or one for each object of a list.
  value: (key: string, value: unknown, currency?: unknown) => string
}

// The currency of the amounts in a result.
export const currencyKey: InjectionKey<Readonly<Ref<string>>> = Symbol('currency')

const amounts = new Set(['fare', 'tax', 'total', 'amount', 'refund', 'credited', 'maxfare', 'farelimit', 'topay', 'fee'])
const codeLists = new Map([['type', 'passengerTypes'], ['idtype', 'idTypes'], ['gender', 'genders'], ['class', 'classes']] as const)

// costCentre and cost_centre are "Cost centre".
const inWords = (key: string): string =>
  key.replace(/([a-z])([A-Z])(?=[a-z])/g, (_, last: string, first: string) => `${last} ${first.toLowerCase()}`).replaceAll('_', ' ').replace(/^[a-z]/, (first) => first.toUpperCase())

// The keys and values of parameters and results in the reader's language.
export function useFieldText(): FieldText {
  const { t } = useI18n()
  const format = useFormat()
  const resultCurrency = inject(currencyKey, undefined)
  const known = (list: 'fields' | 'statuses' | 'codes', key: string): string | undefined => (Object.hasOwn(zh[list], key) ? t(`a.tasks.${list}.${key}`) : undefined)
  const label = (key: string): string => known('fields', normalKey(key)) ?? inWords(key)

  function statusText(text: string): string {
    const action = /^([A-Z]{2})\d*$/.exec(text)?.[1]
    const meaning = known('statuses', normalKey(action ?? text))
    return action && meaning ? `${meaning} ${text}` : (meaning ?? text)
  }
  function scalarText(key: string, text: string, currency: unknown): string {
    const isNumber = /^\d+(\.\d+)?$/.test(text)
    if (amounts.has(key) && isNumber) return currency === ledger.currency ? ledgerAmount(text) : `${text} ${value('', currency)}`
    if (key === 'minutes' && isNumber) return duration(Number(text))
    if (key === 'status') return statusText(text)
    if (key === 'changes') return text.replace(/^SCHEDULE CHANGE - SOLD AS/, t('a.tasks.result.soldAs')).replace(/^CONNECTION AT RISK - OFFERED/, t('a.tasks.result.offered'))
    if (key === 'code') return known('codes', text) ?? text
    if (key === 'timelimit' && /T.*(Z|[+-]\d\d:\d\d)$/.test(text) && Date.parse(text)) return format.dateTime(text)
    if (key === 'passengertypes' || (key === 'type' && /^(adult|child|student|disabled)$/i.test(text))) return labelOf('railTypes', text.toUpperCase())
    const list = codeLists.get(key as 'type')
    return list ? labelOf(list, text) : text
  }
  // One of the operator's fares or extras.
  function offerText({ price, free, quantity, ...names }: JsonObject, currency: unknown): string {
    const count = Number(quantity) > 1 && `× ${Number(quantity)}`
    return [names['passenger'], offerName(names), count, price !== undefined && value('fare', price, currency), free === 0 && t('a.tasks.seats.none')].filter(Boolean).join(' ')
  }
  function value(key: string, each: unknown, currency: unknown = resultCurrency?.value ?? ledger.currency): string {
    if (typeof each === 'boolean') return t(each ? 'a.tasks.result.yes' : 'a.tasks.result.no')
    if (Array.isArray(each)) return each.map((item) => value(key, item, currency)).join(each.every(isScalar) ? ', ' : '\n')
    if (!isObject(each)) return scalarText(normalKey(key), String(each ?? ''), currency)
    if ('name_en' in each) return offerText(each, currency)
    return Object.entries(each).filter(([, member]) => !isEmpty(member)).map(([name, member]) => `${label(name)} ${value(name, member, each['currency'] ?? currency)}`).join(' · ')
  }
  return { label, value }
}

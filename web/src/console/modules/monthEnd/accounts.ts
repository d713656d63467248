// How accounts are named and ordered, and which side of them counts as an increase.
import { locale } from '@/i18n'
import type { Amount } from '@/i18n/format'
import type { AccountTotal, AccountType } from './api'

// What an owner asks first comes first.
const accountTypes: readonly AccountType[] = ['revenue', 'expense', 'liability', 'asset', 'equity']

export const accountName = (account: { name_zh: string; name_en: string }): string => (locale.value === 'zh' ? account.name_zh : account.name_en)

// Without the types that have no account.
export const byType = <Account extends { type: AccountType }>(accounts: Account[]): { type: AccountType; accounts: Account[] }[] =>
  accountTypes.map((type) => ({ type, accounts: accounts.filter((each) => each.type === type) })).filter((group) => group.accounts.length)

// Positive if the account grew: by a debit for assets and expenses, and by a credit for the others.
export const changeOf = ({ type, debit, credit }: AccountTotal): Amount => ({
  ...debit,
  amount: type === 'asset' || type === 'expense' ? debit.amount - credit.amount : credit.amount - debit.amount,
})

export function sumByCurrency(amounts: Amount[]): Amount[] {
  const sums = new Map<string, Amount>()
  for (const each of amounts) sums.set(each.currency, { ...each, amount: each.amount + (sums.get(each.currency)?.amount ?? 0) })
  return [...sums.values()]
}

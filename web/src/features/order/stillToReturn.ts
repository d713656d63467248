// What a refund would send, after what the buyer has from a chargeback or a refund at the provider.
import type { Money } from '@/api/types'

export const stillToReturn = (refund: { to_return: Money; already_returned?: Money }): Money =>
  ({ ...refund.to_return, amount: refund.to_return.amount - (refund.already_returned?.amount ?? 0) })

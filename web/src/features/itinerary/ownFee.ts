import type { Money, Quote } from '@/api/types'

// The API counts a discount that other tickets lose as a fee. Passengers are shown it apart, as their emails do.
export const ownFee = (fee: Money, { lost_discount }: Pick<Quote, 'lost_discount'>): Money => ({ ...fee, amount: Math.max(fee.amount - (lost_discount?.amount ?? 0), 0) })

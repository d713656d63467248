import type { ClassOffer, Journey, Leg } from '@/api/types'

// The classes of one leg. A direct journey has them beside the leg, one with changes at each leg.
export const legOffers = ({ legs, classes }: Journey, index: number): ClassOffer[] => legs[index]?.classes ?? classes

export const isSold = ({ status, sales_closed }: Leg) => status !== 'cancelled' && !sales_closed

export const sellable = ({ available, price }: ClassOffer) => available > 0 && price !== null

// The criteria that make a search for the way back show the total of both directions.
import type { JourneyQuery, Settings } from '@/api/types'
import { legOffers } from '@/features/journey/legOffers'
import { lapInfant } from '@/features/passenger/passengerKind'
import { cheapestFare, faresLeft, pricedFare } from '@/features/product/fareChoice'
import type { Chosen } from '@/stores/draft'
import type { CheckedParty } from './useCheckedParty'

// The outward legs have the fares that the booking form will select. One adult without a return discount is shown prices instead,
// and a journey has no total before its sale starts.
export function roundTripCriteria({ journey, classes }: Chosen, { text, roundTripText, kinds }: CheckedParty, settings: Settings): Pick<JourneyQuery, 'party' | 'outward'> {
  if ((!text && !settings.return_discount) || journey.legs.some(({ on_sale_at }) => on_sale_at)) return {}
  const passengers = kinds.filter((kind) => kind !== lapInfant).length
  const legs = journey.legs.map(({ departure_id, from, to }, index) => {
    const offer = legOffers(journey, index).find((each) => each.class === classes[index])
    const product = offer && (pricedFare(journey, index, offer.class) ?? cheapestFare(faresLeft(offer, { passengers, kinds }))?.code)
    return { departure_id, from: from.code, to: to.code, class: classes[index], product }
  })
  return { party: roundTripText ?? kinds.join(), outward: JSON.stringify(legs) }
}

import { placeName } from '@/i18n/placeName'
import { useAccessStore } from '@/stores/access'
import type { BoardDeparture } from './api'

export const routeText = ({ origin, terminus }: BoardDeparture) => `${placeName(origin.station)} → ${placeName(terminus.station)}`

export const departureLink = ({ departure_id }: BoardDeparture) => (useAccessStore().may('getDepartureChart') ? `/departures/${departure_id}` : undefined)

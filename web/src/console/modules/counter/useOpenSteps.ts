import { computed, type ComputedRef } from 'vue'
import type { Booking } from '@/api/types'
import { ticketsAllowing } from '@/features/itinerary/openTickets'
import { freeLaps } from '@/features/passenger/freeLaps'
import { isSelectable } from '@/features/product/extraChoice'
import { useAccessStore } from '@/stores/access'
import { useResource } from '../../composables/useResource'
import { counterApi } from './api'
import { changeableJourneys, refundableCard, type AfterSaleStep } from './bookingState'

// The after-sale steps of a booking that are worth offering to the signed-in member of staff.
export function useOpenSteps(source: () => Booking | undefined): ComputedRef<Partial<Record<AfterSaleStep['kind'], boolean>>> {
  const { may } = useAccessStore()
  const catalog = useResource(async (signal) => (may('changeAnyExtras') ? counterApi.products(signal) : undefined))
  // Without the catalog, the dialog finds out.
  const sellsExtras = computed(() => catalog.problem !== undefined || catalog.data?.products.some(({ category }) => category && isSelectable({ category })))

  return computed(() => {
    const booking = source()
    if (!booking) return {}
    return {
      refund: refundableCard(booking) ? may('refundAnyOrder') : ticketsAllowing(booking, 'refund').length > 0 && may('refundAnyBooking'),
      change: changeableJourneys(booking).length > 0 && may('changeAnyBooking'),
      seat: ticketsAllowing(booking, 'seat').length > 0 && may('changeAnyBooking'),
      infant: freeLaps(booking).length > 0 && may('addAnyInfant'),
      extras: ticketsAllowing(booking, 'extras').some(({ extras }) => sellsExtras.value || extras?.some(isSelectable)) && may('changeAnyExtras'),
    }
  })
}

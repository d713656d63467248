import type { Ref } from 'vue'
import { api, type BookingFile } from '@/api/endpoints'
import type { Problem } from '@/api/problem'
import type { Booking } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { language } from '@/i18n'
import { saveFile } from './saveFile'

interface Download {
  // `passenger` is a ticket's id, for that passenger's tickets alone.
  save: (file: BookingFile, passenger?: string) => Promise<unknown>
  pending: Ref<boolean>
  problem: Ref<Problem | undefined>
}

// Downloads a file of a booking, named after its reference.
export function useBookingFile(booking: () => Booking): Download {
  const { run: save, pending, problem } = useAsyncAction(async (file: BookingFile, passenger?: string) => {
    const { booking_id, reference } = booking()
    saveFile(await api.bookingFile(booking_id, file, language.value, passenger), `${reference}${passenger?.slice(passenger.lastIndexOf('-')) ?? ''}.${file.split('.')[1]}`)
  })
  return { save, pending, problem }
}

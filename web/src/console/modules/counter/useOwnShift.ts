import { useAccessStore } from '@/stores/access'
import { useResource } from '../../composables/useResource'
import { counterApi } from './api'

// The user's open shift; null if there is none.
export function useOwnShift() {
  const access = useAccessStore()
  return useResource(async (signal) => {
    if (!access.may('listOwnShifts')) return null
    const { shifts } = await counterApi.shifts('own', { status: 'open' }, signal)
    return shifts[0] ?? null
  })
}

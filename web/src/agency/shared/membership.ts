import { createSharedComposable } from '@vueuse/core'
import { get } from '@/api/client'
import { ApiError } from '@/api/problem'
import type { Schemas } from '@/api/types'
import { useResource, type Resource } from '@/console/composables/useResource'
import { useLive } from './live'

export type Membership = Schemas['AgencyMembership']

// The signed-in user's agency account with its live balance. `data` is null for an account that has none.
export const useMembership = createSharedComposable((): Resource<Membership | null> => {
  const membership = useResource((signal) =>
    get('/agency/me', { signal }).catch((error: unknown) => {
      if (error instanceof ApiError && error.problem.code === 'not_found') return null
      throw error
    }),
  )
  useLive(['money'], membership.reload)
  return membership
})

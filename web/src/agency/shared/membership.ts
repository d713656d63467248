import { createSharedComposable } from '@vueuse/core'
import { get } from '@/api/client'
import { ApiError } from '@/api/problem'
import type { components } from '@/api/schema'
import { useResource, type Resource } from '@/console/composables/useResource'
import { useLive } from './live'

export type Membership = components['schemas']['AgencyMembership']

// The signed-in user's agency account with its live balance. `data` is null for an account that has none.
export const useMembership = createSharedComposable((): Resource<Membership | null> => {
  const membership = useResource((signal) =>
    get<Membership>('/agency/me', undefined, signal).catch((error: unknown) => {
      if (error instanceof ApiError && error.problem.code === 'not_found') return null
      throw error
    }),
  )
  useLive(['money'], membership.reload)
  return membership
})

import { get } from '@/api/client'
import type { Query } from '@/api/contract'
import type { Schemas } from '@/api/types'
import type { Scope } from '../../shared/useScope'

export type Statistics = Schemas['AgencyStatistics']

export const getStatistics = (root: Scope['root'], query: Query<'/admin/agency/statistics'>, signal?: AbortSignal) =>
  get(`${root}/statistics`, { query, signal })

import { get } from '@/api/client'
import type { components } from '@/api/schema'

export type Statistics = components['schemas']['AgencyStatistics']

export const getStatistics = (root: string, query: Record<string, string | undefined>, signal?: AbortSignal): Promise<Statistics> =>
  get(`${root}/statistics`, query, signal)

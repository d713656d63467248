import { get } from '@/api/client'
import type { Schemas } from '@/api/types'
import type { Scope } from '../../shared/useScope'

export type Summary = Schemas['AgencyDashboard']
export type TaskFigures = NonNullable<Summary['tasks']>

export const getSummary = (root: Scope['root'], signal: AbortSignal) => get(`${root}/summary`, { signal })

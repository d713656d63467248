import { get } from '@/api/client'
import type { components } from '@/api/schema'

export type Summary = components['schemas']['AgencyDashboard']
export type TaskFigures = NonNullable<Summary['tasks']>

export const getSummary = (root: string, signal: AbortSignal) => get<Summary>(`${root}/summary`, undefined, signal)

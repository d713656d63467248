import type { components } from '@/api/schema'

export type Task = components['schemas']['AgencyTask']
export type TaskType = Task['type']
export type TaskState = Task['state']

export const taskTypes: TaskType[] = ['query_av', 'book_pnr', 'extract_pnr', 'cancel_passenger', 'cancel_pnr', 'issue_ticket', 'extract_ticket_no', 'authorize_pnr', 'change_ticket']
// Whoever may issue tickets may also change them.
export const impliedTypes = (chosen: readonly TaskType[]): TaskType[] => (chosen.includes('issue_ticket') ? ['change_ticket'] : [])
export const allowedTypes = (chosen: readonly TaskType[]): TaskType[] => taskTypes.filter((type) => chosen.includes(type) || impliedTypes(chosen).includes(type))
export const taskStates: TaskState[] = ['PENDING', 'ASSIGNED', 'RUNNING', 'RETRY_WAIT', 'UNCERTAIN', 'MANUAL', 'DONE', 'FAILED', 'CANCELLED', 'EXPIRED']

// A write changes something in the reservation system.
export const isWrite = (type: TaskType): boolean => !['query_av', 'extract_pnr', 'extract_ticket_no'].includes(type)
export const isFinished = (state: TaskState): boolean => ['DONE', 'FAILED', 'CANCELLED', 'EXPIRED'].includes(state)

import { get, post, put, remove } from '@/api/client'
import type { components } from '@/api/schema'

export type Schedule = components['schemas']['AgencySchedule']
export type ScheduleInput = Required<components['schemas']['AgencyScheduleWish']>

export const listSchedules = async (signal: AbortSignal): Promise<Schedule[]> =>
  (await get<components['schemas']['AgencySchedules']>('/agency/schedules', undefined, signal)).schedules

// Adding the same schedule twice makes one.
export const saveSchedule = (input: ScheduleInput, id?: string): Promise<Schedule> => (id ? put(`/agency/schedules/${id}`, input) : post('/agency/schedules', input))

export const deleteSchedule = (id: string): Promise<undefined> => remove(`/agency/schedules/${id}`)

export const inputOf = ({ name, times, zone, when_late, on, task }: Schedule): ScheduleInput => ({ name, times, zone, when_late, on, task })

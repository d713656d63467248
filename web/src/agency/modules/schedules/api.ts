import { get, post, put, remove } from '@/api/client'
import type { Schemas } from '@/api/types'

export type Schedule = Schemas['AgencySchedule']
export type ScheduleInput = Required<Schemas['AgencyScheduleWish']>

export const listSchedules = async (signal: AbortSignal): Promise<Schedule[]> =>
  (await get('/agency/schedules', { signal })).schedules

// Adding the same schedule twice makes one.
export const saveSchedule = (input: ScheduleInput, id?: string): Promise<Schedule> =>
  (id ? put('/agency/schedules/{id}', { path: { id }, body: input }) : post('/agency/schedules', { body: input }))

export const deleteSchedule = (id: string) => remove('/agency/schedules/{id}', { path: { id } })

export const inputOf = ({ name, times, zone, when_late, on, task }: Schedule): ScheduleInput => ({ name, times, zone, when_late, on, task })

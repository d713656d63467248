import type { Journey } from '@/api/types'

/** Whether the passenger reaches this leg without leaving the train of the leg before. */
export const staysOnBoard = (journey: Journey, leg: number): boolean => journey.changes?.[leg - 1]?.stay_on_board ?? false

/** How often the passenger has to move to another train. */
export const trainChanges = (journey: Journey): number => journey.legs.filter((_, leg) => leg > 0 && !staysOnBoard(journey, leg)).length

// Stops of a chart, which tickets and blocks refer to by index.
import { clockTime } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import type { BoardStop } from './api'

export interface StopRange {
  from: number
  to: number
}

export const overlaps = (a: StopRange, b: StopRange) => a.from < b.to && b.from < a.to

export const stopTime = ({ departs_at, arrives_at }: BoardStop) => departs_at ?? arrives_at ?? ''

export const stopName = (stops: BoardStop[], index: number) => placeName(stops[index]?.station)

export const rangeText = (stops: BoardStop[], { from, to }: StopRange) => `${stopName(stops, from)} → ${stopName(stops, to)}`

export const rangeCodes = (stops: BoardStop[], { from, to }: StopRange) => ({ from: stops[from]?.station.code ?? '', to: stops[to]?.station.code ?? '' })

// The served stops after an index, for a select. The API takes a station's code as its first call there, so
// the later calls of a loop line are not offered.
export function stopOptions(stops: BoardStop[], after = -1) {
  const isFirstCall = (stop: BoardStop, index: number) => stops.findIndex(({ station }, at) => at > after && station.code === stop.station.code) === index
  return stops.flatMap((stop, index) =>
    stop.served && isFirstCall(stop, index) ? { value: String(index), text: `${placeName(stop.station)} ${clockTime(stopTime(stop))}` } : [],
  )
}

export const servedRange = (stops: BoardStop[]): StopRange => ({
  from: stops.findIndex(({ served }) => served),
  to: stops.map(({ served }) => served).lastIndexOf(true),
})

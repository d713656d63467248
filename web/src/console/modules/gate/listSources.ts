// The two sources of boarding lists: a gate's has no names, and a driver's has.
import { serviceTitle } from '@/features/journey/serviceTitle'
import { api } from '@/api/endpoints'
import { gateApi } from './api'
import { bySeat } from './bySeat'
import type { BoardingList, DepartureSummary } from './gateStorage'
import { closesAfterMs } from './verdict'

type ListContent = Pick<BoardingList, 'departure' | 'tickets' | 'run'>

export async function describeDeparture(id: string): Promise<DepartureSummary> {
  const { service, stops } = await api.departure(id)
  const [first, last] = [stops[0]!, stops.at(-1)!]
  const station = ({ code, name, name_en }: typeof first) => ({ code, name, name_en })
  const closesAt = Date.parse(last.expected_arrives_at ?? '') + closesAfterMs
  return { id, service, from: station(first), to: station(last), departsAt: first.departs_at ?? '', closesAt }
}

export async function gateList(id: string): Promise<ListContent> {
  const [departure, { tickets }] = await Promise.all([describeDeparture(id), gateApi.boarding(id)])
  return { departure, tickets }
}

export async function driverList(id: string): Promise<ListContent> {
  const run = await gateApi.driverDeparture(id)
  run.passengers.sort((a, b) => bySeat(a.ticket, b.ticket))
  const served = run.stops.filter((stop) => stop.served)
  const [first, last] = [served[0] ?? run.stops[0]!, served.at(-1) ?? run.stops.at(-1)!]
  const departure = { id, service: serviceTitle(run), from: first.station, to: last.station, departsAt: first.scheduled_at, closesAt: Date.parse(run.closes_at) }
  return { departure, tickets: run.passengers.map(({ ticket }) => ticket), run }
}

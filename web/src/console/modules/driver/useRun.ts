import { computed, watch } from 'vue'
import { asProblem, type Problem } from '@/api/problem'
import { useResource } from '../../composables/useResource'
import { driverList } from '../gate/listSources'
import { isRefusal, useOfflineStore, wasReached } from '../gate/offlineStore'
import type { Passenger } from './api'

export interface PassengerRow extends Passenger {
  state: 'expected' | 'checked_in' | 'no_show'
  conflict?: Problem
}

// One of the driver's departures: its stored list, refreshed while the server can be reached, with this device's marks on top.
export function useRun(id: string) {
  const offline = useOfflineStore()
  const list = computed(() => offline.lists.find(({ departure, run }) => run && departure.id === id))

  const download = useResource(
    async (signal) => {
      await offline.ready
      if (!offline.isOnline && list.value) return
      try {
        await offline.download(id, { source: driverList })
      } catch (error) {
        const problem = asProblem(error)
        if (!signal.aborted) offline.isOnline = wasReached(problem)
        // The names go with the assignment.
        if (isRefusal(problem) || problem.status === 403) await offline.removeList(id)
        throw error
      }
    },
    { watch: () => offline.conflicts.length, refreshMs: 30_000 },
  )
  // The list gets the ticket of a pass once its ride is recorded.
  watch(() => offline.unsent.filter(({ passStops }) => passStops).length, (now, before) => now < before && download.reload())
  watch(() => offline.isOnline, (isOnline) => isOnline && download.reload())

  const passengers = computed((): PassengerRow[] => {
    const scans = new Map(offline.scans.map((scan) => [scan.ticket.ticket_id, scan]))
    return (list.value?.run?.passengers ?? []).map((each) => {
      const scan = scans.get(each.ticket.ticket_id)
      const listed = each.ticket.checked_in ? 'checked_in' : each.no_show ? 'no_show' : 'expected'
      return { ...each, state: scan && !scan.conflict ? (scan.state ?? 'checked_in') : listed, conflict: scan?.conflict }
    })
  })

  return { list, passengers, download }
}

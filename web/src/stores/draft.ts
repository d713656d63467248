import { computed, ref, watch } from 'vue'
import { defineStore } from 'pinia'
import type { Journey, NewPassenger } from '@/api/types'
import { defaultDocument } from '@/features/passenger/defaultDocument'
import { isBlank } from '@/features/passenger/passengerRules'

export interface Chosen {
  journey: Journey
  classes: string[] // of each leg
}

interface StoredDraft {
  chosen?: Chosen
  inbound?: Chosen
  passengerCount?: number
}

const storageKey = 'chepiao.draft'
const passengerCountMax = 100

// The order being put together. Journeys and the number of passengers survive a reload; names and documents stay in memory.
export const useDraftStore = defineStore('draft', () => {
  const stored = readStored()
  const chosen = ref(stored.chosen) // the outward journey
  const inbound = ref(stored.inbound)
  const passengers = ref<NewPassenger[]>([blankPassenger()])
  setPassengerCount(stored.passengerCount ?? 1)

  const chosenJourneys = computed<Chosen[]>(() => (chosen.value ? [chosen.value, ...(inbound.value ? [inbound.value] : [])] : []))

  watch([chosen, inbound, () => passengers.value.length], ([chosen, inbound, passengerCount]) => {
    if (chosen) sessionStorage.setItem(storageKey, JSON.stringify({ ...chosen, inbound, passengerCount }))
    else sessionStorage.removeItem(storageKey)
  })

  // The settings may arrive after this store was created.
  watch(defaultDocument, () => (passengers.value = passengers.value.map((each) => (isBlank(each) ? blankPassenger() : each))))

  // Starts a trip: a return journey chosen earlier is dropped.
  function choose(journey: Journey, classes: string[]): void {
    chosen.value = { journey, classes }
    inbound.value = undefined
  }

  function chooseInbound(journey: Journey, classes: string[]): void {
    inbound.value = { journey, classes }
  }

  function setClass(journeyIndex: number, legIndex: number, code: string): void {
    const target = [chosen, inbound][journeyIndex]
    if (!target?.value) return
    target.value = { ...target.value, classes: target.value.classes.map((known, index) => (index === legIndex ? code : known)) }
  }

  // Passengers already typed in are the last to go.
  function setPassengerCount(count: number): void {
    const wanted = Math.min(Math.max(count, 1), passengerCountMax)
    const current = passengers.value
    if (wanted === current.length) return
    const retained = wanted < current.length ? current.filter((each) => !isBlank(each)) : current
    passengers.value = Array.from({ length: wanted }, (_, index) => retained[index] ?? blankPassenger())
  }

  function clear(): void {
    chosen.value = undefined
    inbound.value = undefined
    passengers.value = [blankPassenger()]
  }

  return { chosen, inbound, chosenJourneys, passengers, choose, chooseInbound, setClass, setPassengerCount, clear }
})

export const blankPassenger = (): NewPassenger => ({
  name: '',
  document_type: defaultDocument(),
  document_number: '',
  type: 'adult',
})

const whole = (part: Chosen | undefined): Chosen | undefined =>
  part && part.journey.legs.length === part.classes.length ? { journey: part.journey, classes: part.classes } : undefined

function readStored(): StoredDraft {
  try {
    const stored = JSON.parse(sessionStorage.getItem(storageKey) ?? '') as Chosen & StoredDraft
    const chosen = whole(stored)
    return chosen ? { chosen, inbound: whole(stored.inbound), passengerCount: Number(stored.passengerCount) || 1 } : {}
  } catch {
    return {}
  }
}

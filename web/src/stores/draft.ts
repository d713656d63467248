import { ref, watch } from 'vue'
import { defineStore } from 'pinia'
import type { Journey, NewPassenger } from '@/api/types'
import { defaultDocument } from '@/features/passenger/defaultDocument'
import { isBlank } from '@/features/passenger/passengerRules'

interface Chosen {
  journey: Journey
  classes: string[] // of each leg
}

const storageKey = 'chepiao.draft'

// What is about to be booked. The journey outlives a reload; passengers are personal and stay in memory.
export const useDraftStore = defineStore('draft', () => {
  const chosen = ref<Chosen | undefined>(remembered())
  const passengers = ref<NewPassenger[]>([blankPassenger()])

  watch(chosen, (next) => {
    if (next) sessionStorage.setItem(storageKey, JSON.stringify(next))
    else sessionStorage.removeItem(storageKey)
  })

  // The settings may arrive after this store was created.
  watch(defaultDocument, () => (passengers.value = passengers.value.map((each) => (isBlank(each) ? blankPassenger() : each))))

  function choose(journey: Journey, classes: string[]) {
    chosen.value = { journey, classes }
  }

  function clear() {
    chosen.value = undefined
    passengers.value = [blankPassenger()]
  }

  return { chosen, passengers, choose, clear }
})

export const blankPassenger = (): NewPassenger => ({
  name: '',
  document_type: defaultDocument(),
  document_number: '',
  type: 'adult',
})

function remembered(): Chosen | undefined {
  try {
    const kept = JSON.parse(sessionStorage.getItem(storageKey) ?? 'null') as Chosen | null
    return kept?.journey.legs.length === kept?.classes.length ? (kept ?? undefined) : undefined
  } catch {
    return undefined
  }
}

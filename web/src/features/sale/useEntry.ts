import { onScopeDispose, ref, shallowRef } from 'vue'
import { api } from '@/api/endpoints'
import { asProblem, type Problem } from '@/api/problem'
import type { SaleEntry } from '@/api/types'
import { useAdmissionStore } from '@/stores/admission'

const againMs = 5000
const againMaxMs = 30_000
const passing = new Set(['network_failure', 'unexpected_answer', 'rate_limited'])

// My place in a sale: asked for when the server says so, and again and again while there is no connection.
export function useEntry(saleId: string) {
  const entry = shallowRef<SaleEntry>()
  const problem = shallowRef<Problem>()
  const offline = ref(false)
  const pending = ref(false)
  const admission = useAdmissionStore()
  let timer: ReturnType<typeof setTimeout> | undefined
  let failures = 0
  let gone = false

  function show(now: SaleEntry) {
    entry.value = now
    offline.value = false
    failures = 0
    if (now.admission && now.admission_ends_at) admission.keep({ token: now.admission, until: now.admission_ends_at })
    if (now.status !== 'passed') askIn(now.ask_after_ms)
  }

  // Whoever never came has no place yet; that is no failure.
  function fail(found: Problem) {
    if (found.code === 'waiting_room') return
    if (found.status !== 503 && !passing.has(found.code)) {
      problem.value = found
      return
    }
    offline.value = true
    askIn(Math.min(againMs * 2 ** failures++, againMaxMs) * (0.5 + Math.random() / 2))
  }

  async function tell(question: () => Promise<SaleEntry>) {
    clearTimeout(timer)
    problem.value = undefined
    try {
      const answer = await question()
      if (!gone) show(answer)
    } catch (error) {
      if (!gone) fail(asProblem(error))
    }
  }

  function askIn(ms: number) {
    clearTimeout(timer)
    if (!gone) timer = setTimeout(ask, ms)
  }

  const ask = () => tell(() => api.saleEntry(saleId))

  async function enter() {
    pending.value = true
    await tell(() => api.enterSale(saleId))
    pending.value = false
  }

  onScopeDispose(() => {
    gone = true
    clearTimeout(timer)
  })
  return { entry, problem, offline, pending, ask, enter }
}

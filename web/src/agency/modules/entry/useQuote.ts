import { computed, shallowRef, watch, type ComputedRef } from 'vue'
import { asProblem } from '@/api/problem'
import { quoteTask, type Quote } from './api'
import type { TaskFormState } from './useTaskForm'

const typingPauseMs = 400

// The price of the form's task, as soon as the form is complete. The quote also makes the server check it.
export function useQuote(form: TaskFormState): ComputedRef<Quote | undefined> {
  const quote = shallowRef<Quote>()
  watch(
    () => form.order,
    (order, _, onCleanup) => {
      if (!order) return void (quote.value = undefined)
      const controller = new AbortController()
      const timer = setTimeout(async () => {
        try {
          quote.value = await quoteTask(order, controller.signal)
        } catch (error) {
          if (controller.signal.aborted) return
          quote.value = undefined
          form.refuse(order, asProblem(error))
        }
      }, typingPauseMs)
      onCleanup(() => {
        clearTimeout(timer)
        controller.abort()
      })
    },
    { immediate: true },
  )
  return computed(() => quote.value)
}

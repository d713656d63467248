// Ignores Enter just after an amount has appeared: it is the second half of a double Enter that the server has outrun.
import { watch, type Ref } from 'vue'
import { useTimeoutFn } from '@vueuse/core'

const readingMs = 500

export function useUnseenAmount(amount: () => number): { isUnseen: Readonly<Ref<boolean>>; guardEnter: (event: KeyboardEvent) => void } {
  const { isPending: isUnseen, start, stop } = useTimeoutFn(() => {}, readingMs)
  watch(amount, () => start())

  function guardEnter(event: KeyboardEvent): void {
    if (event.key !== 'Enter') {
      // Replayed keys are not trusted, and were typed before the amount appeared.
      if (event.isTrusted) stop()
    } else if (isUnseen.value) {
      event.preventDefault()
      start()
    }
  }

  return { isUnseen, guardEnter }
}

import { computed, inject, nextTick, onScopeDispose, provide, reactive, ref, shallowReactive, watch, type InjectionKey, type Ref } from 'vue'
import type { Problem } from '@/api/problem'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useProblemText } from '@/composables/useProblemText'
import { withoutPath } from '../../../composables/fieldError'

// Forms for documents with lists inside lists. Each input registers itself with its path, such as
// `refund.tiers[1].percent`, and shows its own error or the API's refusal of that path.

interface Field {
  path: () => string | undefined
  error: () => string | false | undefined
}

const formKey: InjectionKey<{ fields: Set<Field>; tried: Ref<boolean>; refusal: Ref<Problem | undefined> }> = Symbol('form')

// A list of texts is one input, so `stations[2]` belongs to `stations`.
function isRefused(field: Field, problem: Problem | undefined): boolean {
  const path = field.path()
  return path !== undefined && (problem?.field === path || problem?.field?.replace(/\[\d+\]$/, '') === path)
}

export function provideForm(save: () => Promise<unknown>) {
  const fields = shallowReactive(new Set<Field>())
  const tried = ref(false)
  const { run, pending, problem: refusal } = useAsyncAction(() => save().then(() => true))
  provide(formKey, { fields, tried, refusal })

  // True if it was saved. Otherwise the first wrong field gets the focus.
  async function submit(): Promise<boolean> {
    const form = document.activeElement?.closest('form') ?? document
    tried.value = true
    if (![...fields].some((field) => field.error()) && (await run())) {
      tried.value = false
      return true
    }
    await nextTick()
    const wrong = form.querySelector<HTMLElement>('[aria-invalid=true]')
    wrong?.closest('details')?.setAttribute('open', '')
    wrong?.focus({ preventScroll: true })
    wrong?.scrollIntoView({ block: 'center' })
    return false
  }

  const problem = computed(() => ([...fields].some((field) => isRefused(field, refusal.value)) ? undefined : refusal.value))
  return reactive({ submit, pending, problem })
}

// The message to show at a field. Its own error appears from the first attempt to save, or at once outside a form.
export function useField(field: Field, value: () => unknown) {
  const form = inject(formKey, undefined)
  const problemText = useProblemText()
  form?.fields.add(field)
  onScopeDispose(() => form?.fields.delete(field))
  watch(value, () => {
    if (form && isRefused(field, form.refusal.value)) form.refusal.value = undefined
  })
  return computed(() => {
    const refusal = form?.refusal.value
    return (form?.tried.value !== false && field.error()) || (refusal && isRefused(field, refusal) ? withoutPath(problemText(refusal), refusal.field) : undefined)
  })
}

// An editable copy of an API value.
export const copyOf = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value)) as Value

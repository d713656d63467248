import { computed, nextTick, reactive, ref } from 'vue'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useProblemText } from '@/composables/useProblemText'
import { withoutPath } from './fieldError'

export type FieldErrors<Values> = Partial<Record<keyof Values, string | false | undefined>>

interface FormOptions<Values> {
  // The message for each field that is wrong. It is shown from the first attempt to submit.
  validate?: (values: Values) => FieldErrors<Values>
  submit: (values: Values) => Promise<unknown>
}

// A form whose errors stand at their fields. A refusal that names one of `values` as its `field` is
// shown there until that value changes; any other is left in `problem`.
export function useForm<Values extends object>(initial: Values, { validate, submit }: FormOptions<Values>) {
  const problemText = useProblemText()
  const values = reactive({ ...initial }) as Values
  const tried = ref(false)
  const sent = ref<Record<string, string | undefined>>({})

  const { run, pending, problem: refusal } = useAsyncAction(async () => {
    sent.value = Object.fromEntries(Object.entries(values).map(([name, value]) => [name, JSON.stringify(value)]))
    await submit(values)
    return true
  })

  const refusedField = computed(() => {
    const name = refusal.value?.field?.match(/[^./[]+/)?.[0]
    return name !== undefined && name in values ? (name as keyof Values & string) : undefined
  })
  const ownErrors = computed(() => (tried.value ? Object.entries(validate?.(values) ?? {}).filter(([, text]) => text) : []))
  const errors = computed(() => {
    const all = Object.fromEntries(ownErrors.value) as Partial<Record<keyof Values, string>>
    const name = refusedField.value
    if (name && refusal.value && JSON.stringify(values[name]) === sent.value[name]) all[name] ??= withoutPath(problemText(refusal.value), refusal.value.field)
    return all
  })

  // True if it was accepted. Otherwise the first wrong field gets the focus.
  async function trySubmit(): Promise<boolean> {
    const form = document.activeElement?.closest('form') ?? document
    tried.value = true
    if (ownErrors.value.length === 0 && (await run())) {
      tried.value = false
      return true
    }
    await nextTick()
    form.querySelector<HTMLElement>('[aria-invalid=true]')?.focus()
    return false
  }

  function reset(next: Values = initial) {
    Object.assign(values, next)
    tried.value = false
    refusal.value = undefined
  }

  return reactive({ errors, pending, problem: computed(() => (refusedField.value ? undefined : refusal.value)), submit: trySubmit, reset, values }) as {
    values: Values
    readonly errors: Partial<Record<keyof Values, string>>
    readonly pending: boolean
    readonly problem: typeof refusal.value
    submit: typeof trySubmit
    reset: typeof reset
  }
}

import { computed, nextTick, reactive, ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Problem } from '@/api/problem'
import { useProblemText } from '@/composables/useProblemText'
import type { Order } from './api'
import { orderOf, type Draft } from './draft'
import { draftErrors, formField, type DraftErrors } from './draftErrors'

export interface TaskFormState {
  draft: Draft
  // Undefined while the draft has errors.
  readonly order: Order | undefined
  readonly errors: DraftErrors
  // A refusal of the current values that belongs to no field.
  readonly problem: Problem | undefined
  replace: (draft: Draft, showErrors?: boolean) => void
  // Shows the errors. Resolves to the task if there are none, and else puts the focus on the first.
  check: () => Promise<Order | undefined>
  // Shows a refusal until the values change.
  refuse: (order: Order, problem: Problem | undefined) => void
}

// What the API refuses with a general code, in words that say what to do.
const explanations: Record<string, string> = {
  'no_fare type': 'a.entry.refused.noPrice',
  'not_allowed type': 'a.entry.refused.type',
  'not_allowed office': 'a.entry.refused.office',
  'not_allowed terminals': 'a.entry.refused.terminals',
  'not_allowed group': 'a.entry.refused.terminals',
  'invalid_field maxFare': 'a.entry.refused.maxFare',
}

export function useTaskForm(initial: Draft): TaskFormState {
  const { t } = useI18n()
  const problemText = useProblemText()
  const draft = ref(initial)
  const showsErrors = ref(false)
  const refused = shallowRef<{ order: string; problem: Problem }>()

  const ownErrors = computed(() => Object.entries(draftErrors(draft.value)))
  const order = computed(() => (ownErrors.value.length ? undefined : orderOf(draft.value)))
  const refusal = computed((): Problem | undefined => {
    if (!refused.value || refused.value.order !== JSON.stringify(order.value)) return undefined
    const { problem } = refused.value
    const key = explanations[`${problem.code} ${problem.field}`]
    return key ? { ...problem, text: { zh: t(key), en: t(key) } } : problem
  })
  const refusedField = computed(() => refusal.value?.field && formField(refusal.value.field, draft.value))
  const errors = computed((): DraftErrors => ({
    ...(refusal.value && refusedField.value && { [refusedField.value]: problemText(refusal.value) }),
    ...(showsErrors.value && Object.fromEntries(ownErrors.value.map(([field, key = '']) => [field, t(key)]))),
  }))

  const form = reactive({
    draft,
    order,
    errors,
    problem: computed(() => (refusedField.value ? undefined : refusal.value)),
    replace(next: Draft, showErrors = false) {
      draft.value = next
      showsErrors.value = showErrors
    },
    async check() {
      showsErrors.value = true
      await nextTick()
      if (!order.value) document.querySelector<HTMLElement>('[data-task-form] [aria-invalid=true]')?.focus()
      return order.value
    },
    refuse(sent: Order, problem: Problem | undefined) {
      refused.value = problem && { order: JSON.stringify(sent), problem }
    },
  })
  return form
}

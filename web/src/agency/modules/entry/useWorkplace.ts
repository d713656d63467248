import { computed, reactive } from 'vue'
import { useMembership } from '@/agency/shared/membership'
import { taskTypes, type TaskType } from '@/agency/shared/tasks'
import { useResource, type Resource } from '@/console/composables/useResource'
import { listOwnOffices, type Order, type OwnOffice } from './api'
import { draftFrom, type Draft } from './draft'

// The offices that the user works for, and the operations that they may submit.
export interface Workplace {
  offices: OwnOffice[]
  operations: TaskType[]
}

// The draft that a form opens with: that of `order`, or an empty one.
export function firstDraft({ offices, operations }: Workplace, order?: Order): Draft {
  const kind = operations[0] === 'change_ticket' ? 'rail' : (offices[0]?.kind ?? 'rail')
  return draftFrom(order ?? { type: operations[0] ?? 'query_av', params: { kind } }, kind)
}

// `data` has no offices for an account that is no active member.
export function useWorkplace(): Resource<Workplace> {
  const membership = useMembership()
  const offices = useResource(listOwnOffices)
  const data = computed((): Workplace | undefined => {
    const member = membership.data
    if (member === undefined || !offices.data) return undefined
    const allowed = member?.status === 'active' ? member.operations : []
    const hasRail = offices.data.some(({ kind }) => kind === 'rail')
    return { offices: allowed.length ? offices.data : [], operations: taskTypes.filter((type) => allowed.includes(type) && (hasRail || type !== 'change_ticket')) }
  })
  return reactive({
    data,
    problem: computed(() => offices.problem ?? membership.problem),
    pending: computed(() => offices.pending),
    reload: async () => void (await Promise.all([offices.reload(), membership.reload()])),
  })
}

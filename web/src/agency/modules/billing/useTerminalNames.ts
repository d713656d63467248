import { computed, type ComputedRef } from 'vue'
import { get } from '@/api/client'
import { useResource } from '@/console/composables/useResource'
import { useScope } from '../../shared/useScope'

// "PEK001 · 12345" by terminal id, for the terminals that the signed-in user can see.
export function useTerminalNames(): ComputedRef<Map<string, string>> {
  const path = useScope('listTerminals').isStaff ? '/admin/agency/terminals' : '/terminals'
  const found = useResource((signal) => get(path, { signal }))
  return computed(() => new Map(found.data?.terminals.map(({ terminal_id, office, pid }) => [terminal_id, `${office} · ${pid}`])))
}

import { useAccessStore } from '@/stores/access'

export interface Scope {
  isStaff: boolean
  // What goes before `/callbacks`, `/funds` and the other paths that exist for users and for staff.
  root: '/admin/agency' | '/agency'
}

// Whose data a page shows: the administered users' for those with the permission, else the user's own.
export function useScope(permission: string): Scope {
  const isStaff = useAccessStore().may(permission)
  return { isStaff, root: isStaff ? '/admin/agency' : '/agency' }
}

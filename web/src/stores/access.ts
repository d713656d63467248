import { computed, ref, watch } from 'vue'
import { defineStore } from 'pinia'
import { serverNow } from '@/api/clock'
import { api } from '@/api/endpoints'
import { useSessionStore } from './session'
import { clearUserCache } from './userCache'

interface Access {
  username: string
  permissions: string[]
  worksHere: boolean
  hasBranchOnly?: boolean
  lacksSecondFactor?: boolean
  isReseller?: boolean
}

const storageKey = 'chepiao.access'

// The permissions of the signed-in user. They only decide what is shown: the server checks every
// request. Those of staff are also stored, so that the gate opens without a network.
export const useAccessStore = defineStore('access', () => {
  const session = useSessionStore()
  const current = ref<Access>()
  const permissions = computed(() => new Set(current.value?.permissions))
  const known = computed(() => current.value !== undefined)
  const worksHere = computed(() => current.value?.worksHere === true)
  const hasBranchOnly = computed(() => current.value?.hasBranchOnly === true)
  const lacksSecondFactor = computed(() => current.value?.lacksSecondFactor === true)
  const isReseller = computed(() => current.value?.isReseller === true)

  const may = (operation: string) => permissions.value.has(operation)

  async function refresh() {
    const { username } = session
    const answer = await api.permissions().catch(() => undefined)
    if (username === undefined || username !== session.username) return
    if (!answer) return void (current.value ??= { username, permissions: [], worksHere: false })
    const roles = answer.grants.filter(({ role, until }) => role !== 'customer' && (!until || Date.parse(until) > serverNow()))
    const isStaff = roles.length > 0
    current.value = {
      username,
      permissions: answer.effective ?? answer.permissions,
      worksHere: isStaff,
      hasBranchOnly: isStaff && roles.every(({ scope }) => scope !== '/'),
      lacksSecondFactor: answer.second_factor_missing,
      ...(roles.some(({ role }) => role === 'agency_reseller') && { isReseller: true }),
    }
    if (isStaff) localStorage.setItem(storageKey, JSON.stringify(current.value))
    else forget()
  }

  watch(
    () => session.username,
    (username) => {
      if (stored()?.username !== username) forget()
      current.value = stored()
      if (username !== undefined) void refresh()
    },
    { immediate: true },
  )

  return { known, worksHere, hasBranchOnly, lacksSecondFactor, isReseller, may, refresh }
})

function stored(): Access | undefined {
  try {
    return (JSON.parse(localStorage.getItem(storageKey) ?? 'null') as Access | null) ?? undefined
  } catch {
    return undefined
  }
}

function forget() {
  if (localStorage.getItem(storageKey) === null) return
  localStorage.removeItem(storageKey)
  void clearUserCache()
}

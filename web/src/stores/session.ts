import { computed, ref } from 'vue'
import { defineStore } from 'pinia'
import { api } from '@/api/endpoints'
import { connectSession, post } from '@/api/client'
import { serverNow } from '@/api/clock'
import { ApiError } from '@/api/problem'
import type { NewAccount, NewSession, ProviderReturn, Schemas, Session } from '@/api/types'
import { clearTabState } from './tabState'

interface SignedIn {
  username: string
  token: string
  refreshToken: string | undefined
  expiresAt: string
}

const storageKey = 'chepiao.session'
// Tells other tabs that the session was ended on purpose, and did not just expire.
const signOutKey = 'chepiao.signOut'
// A request that is sent now should arrive before the token ends.
const marginMs = 5_000

export const useSessionStore = defineStore('session', () => {
  const current = ref<SignedIn | undefined>(remembered())
  const username = computed(() => current.value?.username)
  const signedIn = computed(() => current.value !== undefined)

  function set(next: SignedIn | undefined) {
    current.value = next
    if (next) localStorage.setItem(storageKey, JSON.stringify(next))
    else localStorage.removeItem(storageKey)
  }

  const open = (name: string, { token, refresh_token, expires_at }: Session) =>
    set({ username: name, token, refreshToken: refresh_token, expiresAt: expires_at })

  async function signIn(credentials: Omit<NewSession, 'renewable'>) {
    const opened = await api.signIn({ ...credentials, renewable: true })
    open(opened.username ?? credentials.username, opened)
  }

  async function signInByPhone(body: Schemas['PhoneSignIn']) {
    const opened = await post('/phone-sign-ins', { body, anonymous: true })
    open(opened.username, opened)
  }

  // Back from an identity provider.
  async function returnFrom(back: ProviderReturn) {
    const opened = await api.finishProviderSignIn(back)
    open(opened.username, opened)
  }

  async function register(account: NewAccount, key: string) {
    await api.register(account, key)
    await signIn({ username: account.username, password: account.password })
  }

  // Another device said yes; whose session it is, only the session can tell.
  async function adopt(session: Session) {
    open('', session)
    open((await api.me()).username, session)
  }

  async function signOut() {
    // The token is forgotten here whether or not the server could be told.
    await api.signOut().catch(() => undefined)
    set(undefined)
    clearTabState()
    localStorage.setItem(signOutKey, 'now')
    localStorage.removeItem(signOutKey)
  }

  let renewing: Promise<void> | undefined

  // Another page may have renewed it: what is stored is the newest, and an old one would end the session.
  async function renew() {
    const stored = remembered()
    if (!stored || !current.value) return set(undefined)
    if (stored.token !== current.value.token && isFresh(stored)) return set(stored)
    if (!stored.refreshToken) return set(undefined)
    try {
      const refresh = api.refreshSession.bind(api, stored.refreshToken)
      // The server may have replaced the token, and repeats its answer only for a short while.
      open(stored.username, await refresh().catch((error: unknown) => (error instanceof ApiError && error.problem.timeout ? refresh() : Promise.reject(error))))
    } catch (error) {
      // Without a network one is still signed in.
      if (error instanceof ApiError && error.problem.status === 401) set(undefined)
      else throw error
    }
  }

  const renewOnce = () => (renewing ??= renew().finally(() => (renewing = undefined)))

  connectSession({
    async token() {
      if (current.value?.refreshToken && !isFresh(current.value)) await renewOnce()
      return current.value?.token
    },
    async renewed(rejected) {
      if (current.value?.token === rejected) await renewOnce()
      return current.value !== undefined && current.value.token !== rejected
    },
  })

  addEventListener('storage', (event) => {
    if (event.key === storageKey) current.value = remembered()
    if (event.key === signOutKey) clearTabState()
  })

  return { username, signedIn, signIn, signInByPhone, returnFrom, register, adopt, signOut }
})

const isFresh = ({ expiresAt }: SignedIn) => Date.parse(expiresAt) - marginMs > serverNow()

function remembered(): SignedIn | undefined {
  try {
    const stored = JSON.parse(localStorage.getItem(storageKey) ?? 'null') as SignedIn | null
    if (stored?.token && (stored.refreshToken || isFresh(stored))) return stored
  } catch {
    // Unreadable: as if nothing were stored.
  }
  return undefined
}

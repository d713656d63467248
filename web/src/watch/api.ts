// Client of the watch console's routes (src/cli/watch/watch_console.cc). The token lasts as long as the tab.
import { ref } from 'vue'
import { fetchInTime, silenceMs } from '@/api/deadline'
import { ApiError, networkProblem, unexpectedProblem } from '@/api/problem'
import type { Stations } from '@/api/types'
import type { Account, AccountInput, Channel, ChannelInput, ChannelKind, Host, Job, JobOrder, JobSettings, LogLine, Message, Person, ServerInfo, WatchNode } from './types'

const tokenKey = 'chepiao.watch.token'

export const token = ref(sessionStorage.getItem(tokenKey))
export const sessionExpired = ref(false)

function setToken(next: string | null): void {
  token.value = next
  if (next) sessionStorage.setItem(tokenKey, next)
  else sessionStorage.removeItem(tokenKey)
}

async function call<Result = void>(method: string, path: string, body?: object, { signal, version }: { signal?: AbortSignal; version?: string } = {}): Promise<Result> {
  const sent = token.value
  const headers = { ...(sent && { authorization: `Bearer ${sent}` }), ...(body && { 'content-type': 'application/json' }), ...(version && { 'if-match': `"${version}"` }) }
  // These wait for another server.
  const ms = /\/(test|passengers)$/.test(path) ? silenceMs.slow : silenceMs.usual
  const response = await fetchInTime(path, { method, headers, body: body && JSON.stringify(body), signal, cache: 'no-store' }, ms).catch((error: unknown) => {
    throw error instanceof ApiError ? error : new ApiError(networkProblem)
  })
  if (response.status === 204) return undefined as Result
  const json: unknown = await response.json().catch((error: unknown) => {
    throw error instanceof ApiError ? error : new ApiError(unexpectedProblem)
  })
  if (response.ok) return json as Result
  if (response.status === 401 && sent && sent === token.value) {
    sessionExpired.value = true
    setToken(null)
  }
  // The HTTP server's own errors are problem details; the console's follow py12306.
  const { code = unexpectedProblem.code, msg, msg_en, detail, detail_zh } = json as Record<string, string | undefined>
  const [zh, en] = [msg ?? detail_zh, msg_en ?? detail]
  throw new ApiError({ code, status: response.status, text: zh && en ? { zh, en } : undefined, field: undefined })
}

export async function signIn(username: string, password: string): Promise<void> {
  setToken((await call<{ access_token: string }>('POST', '/login', { username, password })).access_token)
  sessionExpired.value = false
}

export function signOut(): void {
  // If this fails, the token expires by itself.
  call('POST', '/api/sign_out').catch(() => undefined)
  setToken(null)
}

const item = (list: string, name: string): string => `/api/${list}/${encodeURIComponent(name)}`

export const api = {
  server: (): Promise<ServerInfo> => call('GET', '/api/server'),
  hosts: (): Promise<Host[]> => call('GET', '/api/hosts'),
  nodes: (): Promise<WatchNode[]> => call('GET', '/api/nodes'),
  stations: (query: string, signal?: AbortSignal): Promise<Stations> => call('GET', `/api/stations?q=${encodeURIComponent(query)}`, undefined, { signal }),
  log: (after: number): Promise<LogLine[]> => call('GET', `/api/log?after=${after}`),
  orders: (): Promise<JobOrder[]> => call('GET', '/api/orders?blocked=true'),

  jobs: (): Promise<Job[]> => call('GET', '/api/jobs'),
  addJob: (job: JobSettings): Promise<void> => call('POST', '/api/jobs', job),
  updateJob: (job: JobSettings, version: string): Promise<void> => call('PUT', item('jobs', job.name), job, { version }),
  deleteJob: (name: string, version: string): Promise<void> => call('DELETE', item('jobs', name), undefined, { version }),
  takeOverJob: (name: string): Promise<void> => call('POST', `${item('jobs', name)}/take_over`),
  pauseJob: (name: string): Promise<unknown> => call('POST', `${item('jobs', name)}/stop`),
  resumeJob: (name: string): Promise<unknown> => call('POST', `${item('jobs', name)}/restart`),

  accounts: (): Promise<Account[]> => call('GET', '/api/accounts'),
  addAccount: (name: string, account: AccountInput): Promise<void> => call('POST', '/api/accounts', { name, ...account }),
  updateAccount: (name: string, account: AccountInput, version: string): Promise<void> => call('PUT', item('accounts', name), account, { version }),
  deleteAccount: (name: string, version: string): Promise<void> => call('DELETE', item('accounts', name), undefined, { version }),
  requestSignIn: (name: string): Promise<void> => call('POST', `${item('accounts', name)}/sign_in`),
  answer: (name: string, text: string): Promise<void> => call('POST', `${item('accounts', name)}/answer`, { text }),
  passengers: (name: string, signal?: AbortSignal): Promise<Person[]> => call('GET', `${item('accounts', name)}/passengers`, undefined, { signal }),

  channels: (): Promise<Channel[]> => call('GET', '/api/channels'),
  channelKinds: (): Promise<ChannelKind[]> => call('GET', '/api/channel_kinds'),
  addChannel: (name: string, channel: ChannelInput): Promise<void> => call('POST', '/api/channels', { name, ...channel }),
  updateChannel: (name: string, channel: ChannelInput, version: string): Promise<void> => call('PUT', item('channels', name), channel, { version }),
  deleteChannel: (name: string, version: string): Promise<void> => call('DELETE', item('channels', name), undefined, { version }),
  testChannel: (name: string): Promise<{ outcome: 'sent' | 'try_again' | 'refused'; said: string }> => call('POST', `${item('channels', name)}/test`),
  messages: (): Promise<Message[]> => call('GET', '/api/messages'),
}

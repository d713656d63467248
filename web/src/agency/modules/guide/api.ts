import { get, put } from '@/api/client'
import type { components } from '@/api/schema'
import type { SetupFacts } from './steps'

type Schemas = components['schemas']

const root = '/admin/agency'

export const hasFinishedTask = async (signal?: AbortSignal): Promise<boolean> =>
  (await get<Schemas['AgencyTasks']>(`${root}/tasks`, { state: 'DONE', limit: 1 }, signal)).tasks.length > 0

export async function loadFacts(signal: AbortSignal): Promise<SetupFacts> {
  const [{ offices }, { members }, { prices }, { terminals }, { callbacks }, hasTask] = await Promise.all([
    get<Schemas['AgencyOffices']>(`${root}/offices`, undefined, signal),
    get<Schemas['AgencyMembers']>(`${root}/members`, undefined, signal),
    get<Schemas['AgencyPrices']>(`${root}/prices`, undefined, signal),
    get<Schemas['AgencyTerminals']>(`${root}/terminals`, undefined, signal),
    get<Schemas['AgencyCallbacks']>(`${root}/callbacks`, { state: 'delivered', limit: 1 }, signal),
    hasFinishedTask(signal),
  ])
  return { offices, members, prices, terminals, hasTask, hasCallback: callbacks.length > 0 }
}

// Lets an administrator submit tasks to these offices. `scope` is for one who is no member yet, who
// also gets a small credit limit, because nobody may top up their own account by hand.
export async function enrolSelf(username: string, offices: string[], scope: string | undefined): Promise<void> {
  const name = encodeURIComponent(username)
  await put(`${root}/members/${name}`, { status: 'active', ...(scope && { scope, credit: '100' }) })
  for (const office of offices) await put(`${root}/offices/${encodeURIComponent(office)}/users/${name}`, {})
}

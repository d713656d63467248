import { get, put } from '@/api/client'
import type { components } from '@/api/schema'
import type { Membership } from '../../shared/membership'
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

// Lets an administrator submit tasks to these offices. An empty account gets a small credit limit,
// because nobody may top up their own by hand.
export async function enrolSelf(username: string, own: Membership | null | undefined, scope: string, offices: SetupFacts['offices']): Promise<void> {
  const name = encodeURIComponent(username)
  const isEmpty = !own || Number(own.balance) + Number(own.credit) === 0
  await put(`${root}/members/${name}`, { status: 'active', scope: own?.scope ?? scope, credit: isEmpty ? '100' : undefined })
  for (const { office } of offices) await put(`${root}/offices/${encodeURIComponent(office)}/users/${name}`, {})
}

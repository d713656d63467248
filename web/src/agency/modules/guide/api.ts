import { get, put } from '@/api/client'
import type { Membership } from '../../shared/membership'
import type { SetupFacts } from './steps'

export const hasFinishedTask = async (signal?: AbortSignal): Promise<boolean> =>
  (await get('/admin/agency/tasks', { query: { state: 'DONE', limit: 1 }, signal })).tasks.length > 0

export async function loadFacts(signal: AbortSignal): Promise<SetupFacts> {
  const [{ offices }, { members }, { prices }, { terminals }, { callbacks }, hasTask] = await Promise.all([
    get('/admin/agency/offices', { signal }),
    get('/admin/agency/members', { signal }),
    get('/admin/agency/prices', { signal }),
    get('/admin/agency/terminals', { signal }),
    get('/admin/agency/callbacks', { query: { state: 'delivered', limit: 1 }, signal }),
    hasFinishedTask(signal),
  ])
  return { offices, members, prices, terminals, hasTask, hasCallback: callbacks.length > 0 }
}

export const trialCredit = '100'

// Lets an administrator submit tasks to these offices. An empty account gets a small credit limit,
// because nobody may top up their own by hand.
export async function enrolSelf(name: string, own: Membership | null | undefined, scope: string, offices: SetupFacts['offices']): Promise<void> {
  const isEmpty = !own || Number(own.balance) + Number(own.credit) === 0
  await put('/admin/agency/members/{name}', { path: { name }, body: { status: 'active', scope: own?.scope ?? scope, credit: isEmpty ? trialCredit : undefined } })
  for (const { office } of offices) await put('/admin/agency/offices/{id}/users/{name}', { path: { id: office, name }, body: {} })
}

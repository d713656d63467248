// The steps from an empty agency to a first finished task, and which of them are done.
import type { components } from '@/api/schema'

type Schemas = components['schemas']

export interface SetupFacts {
  offices: Pick<Schemas['AgencyOffice'], 'office' | 'open'>[]
  members: Pick<Schemas['AgencyMembership'], 'user' | 'status' | 'offices' | 'balance' | 'credit'>[]
  prices: Pick<Schemas['AgencyPrice'], 'price_id' | 'charged'>[]
  terminals: Pick<Schemas['AgencyTerminal'], 'terminal_id' | 'office' | 'online'>[]
  hasTask: boolean
  hasCallback: boolean
}

export interface Step {
  name: 'office' | 'user' | 'price' | 'funds' | 'terminal' | 'online' | 'task' | 'callback'
  isDone: boolean
  // The page where it is done.
  to: string
}

const withQuery = (path: string, query: Record<string, string | undefined>): string =>
  `${path}?${new URLSearchParams(Object.entries(query).filter((pair): pair is [string, string] => pair[1] !== undefined))}`

// A terminal counts only if some user may send it tasks, and money only if that user has it.
export function stepsOf(facts: SetupFacts, username: string, scope: string): Step[] {
  const users = facts.members.filter(({ status, offices }) => status === 'active' && offices.length > 0)
  const granted = new Set(users.flatMap(({ offices }) => offices))
  const terminals = facts.terminals.filter(({ office }) => granted.size === 0 || granted.has(office))
  const user = users.find((each) => each.user !== username) ?? users[0]
  // Every server starts with rule 1, which makes all tasks free. The admin of a narrower scope
  // inherits prices without seeing them.
  const inheritsPrices = scope !== '/'
  const hasPrice = facts.prices.some(({ price_id: id, charged }) => id !== '1' || charged !== 'free')
  const isFree = hasPrice && facts.prices.every(({ charged }) => charged === 'free')
  const [firstTerminal] = terminals
  return [
    { name: 'office', isDone: facts.offices.some(({ open }) => open), to: '/offices?add=1' },
    { name: 'user', isDone: users.length > 0, to: '/users?add=1' },
    { name: 'price', isDone: hasPrice || inheritsPrices, to: '/prices?add=1' },
    {
      name: 'funds',
      isDone: users.some(({ balance, credit }) => isFree || Number(balance) + Number(credit) > 0),
      to: withQuery('/billing', { user: user?.user, recharge: '1' }),
    },
    { name: 'terminal', isDone: terminals.length > 0, to: withQuery('/terminals', { add: '1', office: user?.offices[0] }) },
    { name: 'online', isDone: terminals.some(({ online }) => online), to: firstTerminal ? `/terminals/${firstTerminal.terminal_id}` : '/terminals' },
    { name: 'task', isDone: facts.hasTask, to: '/new-task' },
    { name: 'callback', isDone: facts.hasCallback, to: '/api-keys?add=1' },
  ]
}

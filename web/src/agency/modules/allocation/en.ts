import type zh from './zh'

export default {
  title: 'Allocation',
  description: 'A task is assigned and locked to one terminal when it is accepted; no other terminal can fetch it. Under load, users are served in turn.',
  strategy: 'How a terminal is chosen',
  strategyText: 'The choice is among online terminals that fit the task’s office, operation and chosen terminals. A change affects new tasks only.',
  inUse: 'In use',
  saved: 'The strategy is now: {name}',
  strategies: {
    round_robin: { how: 'Terminals take turns. The one that has waited longest gets the task.', when: 'For similar terminals. It spreads traffic most evenly over the PIDs.' },
    least_tasks: { how: 'The terminal with the fewest queued and running tasks gets it. Ties take turns.', when: 'For tasks of very different lengths, so that none piles up behind a slow one.' },
    load_balance: {
      how: 'The terminal expected to finish first gets it, judged by its queue, recent speed, failures and weight.',
      when: 'For a mix of fast and slow terminals. A higher weight, set on the terminal’s page, brings more tasks.',
    },
  },
  limits: 'Attempts and timeouts',
  spread: 'Tasks per terminal',
  spreadText: 'The tasks that ended on each of your terminals, including those for which the user chose the terminal.',
  period: 'Period',
  periods: { day: 'Last 24 hours', week: 'Last 7 days', month: 'Last 30 days' },
  summary: 'Tasks: {total}. Terminals: {terminals}. The busiest had {most}, the least busy {least}.',
  tasks: 'Tasks',
  share: 'Share',
  weight: 'Weight',
  meanTime: 'Mean time',
  online: 'Online',
  offline: 'Offline',
  noTerminals: 'No terminals yet',
  toTerminals: 'Add a terminal',
} satisfies typeof zh

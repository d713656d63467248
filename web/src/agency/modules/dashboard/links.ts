import type { RouteLocationRaw } from 'vue-router'

// The task list with these states, from an instant on. The server writes instants on the operator's
// clock, which the list's filter reads.
export const tasksIn = (state: string, from?: string): RouteLocationRaw => ({ path: '/tasks', query: { state: state || undefined, from: from?.slice(0, 16) } })

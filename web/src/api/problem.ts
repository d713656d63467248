import type { PlaceMatch } from './types'

// RFC 9457 problem details as the API sends them, and the failures that never reached it.
export interface Problem {
  code: string
  status: number
  text: { zh: string; en: string } | undefined
  field: string | undefined
  // Of a network failure: the server was silent for too long. A write may have taken effect.
  timeout?: 'read' | 'write'
  // For a station that is unknown or ambiguous.
  suggestions?: PlaceMatch[]
  // The members that only some codes have, such as the `users` of `entity_in_use`.
  details?: Record<string, unknown>
}

const commonMembers = new Set(['type', 'title', 'status', 'code', 'detail', 'detail_zh', 'field', 'suggestions'])

export class ApiError extends Error {
  constructor(readonly problem: Problem) {
    super(problem.code)
  }
}

export function asProblem(error: unknown): Problem {
  if (error instanceof ApiError) return error.problem
  console.error(error)
  return { code: 'client_failure', status: 0, text: undefined, field: undefined }
}

export const networkProblem: Problem = { code: 'network_failure', status: 0, text: undefined, field: undefined }

export const unexpectedProblem: Problem = { ...networkProblem, code: 'unexpected_answer' }

// A cluster is changing its leader, or waits for its database.
export const isTakeoverProblem = ({ code }: Problem): boolean => code === 'no_leader' || code === 'outcome_unknown'

export async function problemOf(response: Response): Promise<Problem> {
  const body = (await response.json().catch(() => ({}))) as Record<string, unknown>
  const text = (value: unknown) => (typeof value === 'string' && value ? value : undefined)
  const zh = text(body['detail_zh'])
  const en = text(body['detail'])
  const details = Object.entries(body).filter(([name]) => !commonMembers.has(name))
  return {
    code: text(body['code']) ?? unexpectedProblem.code,
    status: response.status,
    text: zh && en ? { zh, en } : undefined,
    field: text(body['field']),
    ...(Array.isArray(body['suggestions']) && { suggestions: body['suggestions'] as PlaceMatch[] }),
    ...(details.length > 0 && { details: Object.fromEntries(details) }),
  }
}

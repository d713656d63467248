// What a job's card says about it now.
import type { Account, Job, JobOrder, LogLine } from '../types'

type Status = [key: string, tone: 'good' | 'warn' | 'danger' | 'quiet']

const stepsShown: Record<Job['state'], string[]> = {
  looking: ['trouble', 'refused', 'begun'],
  ordered: ['upgrading', 'better_seen', 'changed', 'upgrade_ended'],
  told: ['seats_seen', 'tried'],
  stopped: ['stopped', 'trouble'],
  over: ['over', 'trouble'],
}

// The last line of the log, if it explains the job's present state.
export function currentLine(job: Job, order: JobOrder | undefined): LogLine | undefined {
  const line = job.log.at(-1)
  if (!line?.message.en || (job.state === 'ordered' && order?.status !== 'paid') || line.text?.startsWith('[passengers_left]')) return undefined
  return stepsShown[job.state].includes(line.step) || (job.is_upgrading && line.step === 'trouble') ? line : undefined
}

function searchStatus({ wish, is_blocked, waiting }: Job, accounts: Account[]): Status {
  const hasAccount = accounts.some(({ name, is_ready }) => is_ready && (wish.accounts?.includes(name) ?? true))
  if (!hasAccount && !wish.only_tell) return ['signedOut', 'warn']
  if (is_blocked) return ['blocked', 'warn']
  if (wish.begins && Date.parse(wish.begins) > Date.now()) return ['scheduled', 'quiet']
  return [waiting && waiting !== '?' ? 'waitlisted' : 'searching', 'good']
}

function orderStatus(job: Job, order: JobOrder | undefined): Status {
  if (order?.status !== 'paid') return [order?.status ?? 'unknown', order?.status === 'gone' ? 'quiet' : 'warn']
  if (order.orders.some((each) => !each.is_paid)) return ['surcharge', 'warn']
  return [job.is_upgrading ? 'upgrading' : 'paid', 'good']
}

export function jobStatus(job: Job, order: JobOrder | undefined, accounts: Account[]): Status {
  if (job.state === 'ordered') return orderStatus(job, order)
  if (job.state === 'looking') return searchStatus(job, accounts)
  if (job.state === 'stopped') return currentLine(job, order)?.step === 'stopped' ? ['stopped', 'danger'] : ['paused', 'quiet']
  if (job.state === 'told') return [job.wish.only_tell ? 'notified' : 'tested', 'good']
  return ['ended', 'quiet']
}

import { afterEach, describe, expect, it, vi } from 'vitest'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { sampleJob, sampleLetter, sampleLogEntry } from '@/test-samples'
import { systemApi } from './api'
import AuditLogPage from './AuditLogPage.vue'
import EmailsPage from './EmailsPage.vue'
import JobsPage from './JobsPage.vue'

afterEach(() => vi.useRealTimers())

describe('jobs', () => {
  const answer = (changes?: Parameters<typeof sampleJob>[0]) => vi.spyOn(systemApi, 'jobs').mockResolvedValue({ jobs: [sampleJob(changes)] })

  async function shown(changes?: Parameters<typeof sampleJob>[0]) {
    await signInWith('listJobs', 'runJob', 'pauseJob', 'resumeJob')
    vi.useFakeTimers()
    answer(changes)
    vi.spyOn(systemApi, 'controlJob').mockResolvedValue(sampleJob())
    return mountPage(JobsPage)
  }

  it('shows what each job does, when, and its last result', async () => {
    const { rows } = await shown({ outcome: 'failed', ended_at: '2026-12-17T03:00:02+08:00', said: 'disk full' })
    expect(rows()[0]).toMatch(/Makes a backup.*\| 03:00 \| 18 Dec 2026.*Failed.*17 Dec 2026.*disk full/)
  })

  it('runs a job and shows its end without a reload', async () => {
    const { rows, press } = await shown()
    answer({ running: true })
    await press('Run now')
    expect(systemApi.controlJob).toHaveBeenCalledWith('backup', 'run')
    expect(rows()[0]).toContain('Running')
    answer({ outcome: 'done', said: '3 files' })
    await vi.advanceTimersByTimeAsync(1000)
    expect(rows()[0]).toContain('3 files')
  })

  it('pauses and resumes', async () => {
    const { rows, press } = await shown()
    answer({ paused: true, next_run_at: null })
    await press('Pause')
    expect(rows()[0]).toContain('Paused')
    await press('Resume')
    expect(vi.mocked(systemApi.controlJob).mock.calls).toEqual([['backup', 'pause'], ['backup', 'resume']])
  })
})

describe('emails', () => {
  async function shown(page: Partial<Awaited<ReturnType<typeof systemApi.emails>>> = {}, address = '/emails') {
    await signInWith('listLetters', 'retryLetter', 'dropLetter', 'getAnyBooking')
    const emails = vi.spyOn(systemApi, 'emails').mockResolvedValue({ sending: true, waiting: 3, letters: [sampleLetter(2)], next_cursor: null, ...page })
    return { ...(await mountPage(EmailsPage, address)), emails, query: () => emails.mock.lastCall?.slice(0, 2) }
  }

  it('shows failed ones first, with the reason', async () => {
    const { view, rows, query } = await shown()
    expect(query()).toEqual(['failed', ''])
    expect(rows()[0]).toMatch(/Tickets issued \| l\*\*\*@example.org.*550 no such mailbox/)
    expect(view.text()).toContain('Queued (3)')
  })

  it('resends or discards one, and loads the list again', async () => {
    const control = vi.spyOn(systemApi, 'controlEmail').mockResolvedValue(undefined)
    const { emails, press } = await shown()
    await press('Send again')
    await press('Discard')
    expect(control.mock.calls).toEqual([['2', 'retry'], ['2', 'drop']])
    expect(emails).toHaveBeenCalledTimes(3)
  })

  it('links one to its booking', async () => {
    const { view } = await shown({ letters: [sampleLetter(2, { booking_reference: 'K7M2QX9A' })] })
    expect(view.get('a[href$="/orders/K7M2QX9A"]').text()).toBe('K7M2QX9A')
  })

  it('does not offer to resend one whose text is gone', async () => {
    expect((await shown({ letters: [sampleLetter(2, { can_retry: false })] })).button('Send again')).toBeUndefined()
  })

  it('pages within the status of its address', async () => {
    const { press, query } = await shown({ next_cursor: 2 }, '/emails?status=waiting')
    await press('Next')
    expect(query()).toEqual(['waiting', '2'])
    await press('Sent')
    expect(query()).toEqual(['sent', ''])
  })

  it('says when there is no mail server', async () => {
    expect((await shown({ sending: false, letters: [] })).view.text()).toContain('No mail server is set')
  })
})

describe('audit log', () => {
  it('shows who did what and when, with details and older pages', async () => {
    await signInWith('getLogbook')
    const entries = [sampleLogEntry(3, { text_en: 'staff started <b>a job</b>.' })]
    const log = vi.spyOn(systemApi, 'auditLog').mockResolvedValue({ entries, next_cursor: 2 })
    const { view, rows, button, press } = await mountPage(AuditLogPage)
    expect(rows()).toEqual([expect.stringMatching(/^17 Dec.*14:00.*staff started <b>a job<\/b>\.$/)])
    expect(view.text()).not.toContain('/api/')
    expect(button('Create checkpoint')).toBeUndefined()
    await press('staff started <b>a job</b>.')
    expect(view.find('dialog').text()).toMatch(/10\.0\.0\.7.*\{"running":true\}/)
    await press('Next')
    expect(log.mock.lastCall?.[0].cursor).toBe('2')
  })

  it('lets the server filter, and searches on past an empty page', async () => {
    await signInWith('getLogbook')
    const log = vi.spyOn(systemApi, 'auditLog')
      .mockResolvedValueOnce({ entries: [], next_cursor: 9 })
      .mockResolvedValue({ entries: [sampleLogEntry(3)], next_cursor: null })
    const { rows } = await mountPage(AuditLogPage, '/?user=wei&order=K7QM2XPD&day=2026-12-17')
    expect(log.mock.lastCall?.[0]).toEqual({ user: 'wei', order: 'K7QM2XPD', day: '2026-12-17', view: 'actions', cursor: '9' })
    expect(rows()).toHaveLength(1)
  })

  it('creates a checkpoint', async () => {
    await signInWith('getLogbook', 'getLogbookCheckpoint')
    vi.spyOn(systemApi, 'auditLog').mockResolvedValue({ entries: [], next_cursor: null })
    vi.spyOn(systemApi, 'checkpoint').mockResolvedValue({ checkpoint: 'CL1-3-aa-bb', public_key: 'cc' })
    const { view, press } = await mountPage(AuditLogPage)
    await press('Create checkpoint')
    expect(view.find('code').text()).toBe('CL1-3-aa-bb')
  })
})

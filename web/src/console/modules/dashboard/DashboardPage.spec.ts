import { expect, it, vi } from 'vitest'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { yuan } from '@/test-samples'
import { dashboardApi, type Dashboard, type Health } from './api'
import DashboardPage from './DashboardPage.vue'

vi.mock('../../ui/ChartView.vue', () => ({ default: { props: ['option'], template: '<pre>{{ JSON.stringify(option.series.map((each) => each.data.at(-1))) }}</pre>' } }))

async function shown(parts: Partial<Dashboard>) {
  await signInWith('getDashboard', 'getSalesReport')
  vi.spyOn(dashboardApi, 'read').mockResolvedValue({ as_of: '2026-12-17T14:30:00+08:00', up_to_date: true, ...parts })
  const { view } = await mountPage(DashboardPage)
  return { view, link: (to: string) => view.find(`a[href="${to}"]`).text() }
}

const day = (date: string, tickets: number) => ({
  date, until: '', tickets, orders: tickets, refunded_tickets: 0, revenue: yuan(tickets * 10), refunded: yuan(0),
  hours: Array.from({ length: 24 }, (_, hour) => ({ tickets: 0, revenue: hour === 9 || hour === 14 ? tickets * 500 : 0 })),
})

const backup = { name: 'backup', level: 'ok', label_zh: '备份', label_en: 'Backup', text_zh: '正常', text_en: 'OK', page: '/jobs' } as const

const healthy: Health = {
  checks: [backup],
  journal: { position: 9, storage_full: false, commands_waiting: 0, failed_snapshots: 0 },
  order_store: { lag_rows: 0, failures: 0, stopped: false },
  reporting_store: { lag_rows: 0, failures: 0 },
  disk: { free_bytes: 50 * 2 ** 30, total_bytes: 100 * 2 ** 30 },
  failed_jobs: [],
  damaged_stores: [],
  clock: { status: 'ok', system_time: '2026-12-17T14:30:00+08:00', server_time: '2026-12-17T14:30:00+08:00' },
  backup: { status: 'done', ended_at: '2026-12-17T03:00:00+08:00' },
}

it("compares with last week, and ends today's line now", async () => {
  const { view, link } = await shown({ sales: { today: day('2026-12-17', 30), last_week: day('2026-12-10', 20) } })
  expect(link('/reports/sales?from=2026-12-17&until=2026-12-17')).toMatch(/30\s*\+50%\s*20 by this time last week/)
  expect(view.find('pre').text()).toBe('[[14.5,30000],[24,20000]]')
})

it('shows only the parts that it got, and marks a count that stopped early', async () => {
  const { view, link } = await shown({ emails: { sending: true, failed: { count: 100, more: true }, waiting: 2 } })
  expect(link('/emails?status=failed')).toContain('100+')
  expect(view.findAll('h2').map((each) => each.text())).toEqual(['Needs attention'])
})

it('raises no alarm for a healthy server', async () => {
  expect((await shown({ health: healthy })).view.findAll('.text-danger, .text-warn')).toHaveLength(0)
})

it.each([['notice', 'warn'], ['warning', 'warn'], ['critical', 'danger']] as const)('marks a check whose level is %s', async (level, tone) => {
  const { view, link } = await shown({ health: { ...healthy, checks: [{ ...backup, level, text_en: 'Failed' }] } })
  expect(view.find(`.text-${tone}`).text()).toBe('Failed')
  expect(link('/jobs')).toContain('Backup')
})

it.each([['unconfirmed', 'danger', 'Sales are stopped'], ['behind', 'warn', 'is behind'], ['changed', 'warn', 'confirm it'], ['doubtful', 'warn', 'check the date']] as const)('explains a clock that is %s', async (status, tone, text) => {
  expect((await shown({ health: { ...healthy, clock: { ...healthy.clock, status } } })).view.find(`.text-${tone}`).text()).toContain(text)
})

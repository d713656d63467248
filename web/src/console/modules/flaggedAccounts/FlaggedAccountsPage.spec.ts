import { expect, it, vi } from 'vitest'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { flaggedApi, type FlaggedAccount } from './api'
import FlaggedAccountsPage from './FlaggedAccountsPage.vue'

const bot: FlaggedAccount = { account_id: '2a', username: 'bot', grade: 'refused', reason: 'instant_order', points: 150, until: '2026-12-18T09:30:00+08:00' }

it('shows who is flagged and why, and clears a flag', async () => {
  await signInWith('listWatched', 'excuseAccount')
  vi.spyOn(flaggedApi, 'list').mockResolvedValueOnce({ accounts: [bot], more: false }).mockResolvedValue({ accounts: [], more: false })
  const clear = vi.spyOn(flaggedApi, 'clear').mockResolvedValue(undefined)
  const { view, rows, press } = await mountPage(FlaggedAccountsPage)
  expect(rows()[0]).toMatch(/^bot \| Blocked \| Orders right after signing in \| 150 \| 18 Dec.*09:30/)
  await press('Clear flag')
  expect(clear).toHaveBeenCalledWith('2a')
  expect(view.text()).toContain('No accounts are flagged')
})

it('says when more accounts are flagged than it lists', async () => {
  await signInWith('listWatched')
  vi.spyOn(flaggedApi, 'list').mockResolvedValue({ accounts: [bot], more: true })
  expect((await mountPage(FlaggedAccountsPage)).view.text()).toContain('More accounts are flagged')
})

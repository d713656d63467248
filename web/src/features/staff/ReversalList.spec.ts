import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { staffApi } from '@/api/staff'
import type { Reversal } from '@/api/types'
import { yuan } from '@/test-samples'
import ReversalList from './ReversalList.vue'

const dispute: Reversal = {
  reference: 'dp_1', kind: 'dispute', status: 'open', reason: 'fraudulent', payment_id: 'p1', order_id: 'abc',
  method: 'stripe', total: yuan(553), updated_at: '2026-12-17T14:00:00+08:00',
}

it('shows disputes and loads older reversals', async () => {
  const older = vi.spyOn(staffApi, 'reversals').mockResolvedValue({
    payouts: [], next_cursor: null, next_reversals_cursor: null,
    reversals: [{ ...dispute, reference: 're_1', kind: 'external_refund', status: 'completed' }],
  })
  const first = { reversals: [dispute], next_reversals_cursor: '7' }
  const view = mount(ReversalList, { props: { first }, global: { stubs: { RouterLink: true } } })
  expect(view.text()).toContain('dp_1 fraudulent')
  await view.find('button').trigger('click')
  await flushPromises()
  expect(older).toHaveBeenCalledWith('7')
  expect(view.text()).toContain('Refund made in the dashboard')
  expect(view.findAll('li')).toHaveLength(2)
  expect(view.find('button').exists()).toBe(false)
})

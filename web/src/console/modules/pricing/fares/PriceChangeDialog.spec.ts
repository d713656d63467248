import { shallowMount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import DraftDialog from '../form/DraftDialog.vue'
import PriceChangeDialog from './PriceChangeDialog.vue'

const draft = vi.hoisted(() => ({ save: vi.fn(async () => ({ etag: '"own"' })), find: async () => ({ etag: '"other"' }) }))
vi.mock('../../catalog/workingDraft', () => ({ useWorkingDraft: () => draft }))
vi.mock('../context', () => ({ usePricing: () => ({}) }))

it('replaces only the price change that it has saved itself', async () => {
  const { save } = shallowMount(PriceChangeDialog).getComponent(DraftDialog).props()
  await save()
  await save()
  expect(draft.save.mock.calls.map((call: unknown[]) => call[3])).toEqual([undefined, '"own"'])
})

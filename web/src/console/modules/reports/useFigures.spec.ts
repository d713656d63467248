import { expect, it } from 'vitest'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { yuan } from '@/test-samples'
import { useFigures } from './useFigures'

it('says that fees were given back, instead of showing negative ones', async () => {
  await signInWith()
  const { view } = await mountPage({
    setup() {
      const { text } = useFigures()
      return () => [5, -5].map((amount) => text({ refund_fees: yuan(amount) }, 'refund_fees')).join('; ')
    },
  })
  expect(view.text()).toBe('¥5; ¥5 given back')
})

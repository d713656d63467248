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

it('names the country of a tax, and says when there is none', async () => {
  await signInWith()
  const { view } = await mountPage({
    setup() {
      const { text } = useFigures()
      return () => ['AT', ''].map((tax_country) => text({ tax_country }, 'tax_country')).join('; ')
    },
  })
  expect(view.text()).toBe('Austria; Not taxed')
})

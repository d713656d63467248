import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import type { Quote } from '@/api/types'
import { yuan } from '@/test-samples'
import ChangeCost from './ChangeCost.vue'

const quote = { fee: yuan(0), to_pay: yuan(10), to_return: yuan(0), tickets: [{ price: yuan(90), new_price: yuan(100), fee: yuan(0) }] } as Quote
const textOf = (more: Partial<Quote>, promoCode?: string) => mount(ChangeCost, { props: { quote: { ...quote, ...more }, promoCode } }).text()

it('says whether the new tickets keep the promo code', () => {
  expect(textOf({}, 'TEN')).toContain('Your TEN discount doesn’t apply')
  expect(textOf({ promo_code: 'TEN', discount: yuan(10) }, 'TEN')).toMatch(/^(?!.*doesn’t).*You keep your TEN/)
  expect(textOf({})).not.toContain('discount')
})

import { expect, it } from 'vitest'
import { withoutPath } from './fieldError'

it.each([
  ['tax-rates[0].products', 'has bike, which is not the code of a product', 'This has bike, which is not the code of a product'],
  ['tax-rates[0].products', '包含不存在的产品代码 bike', '包含不存在的产品代码 bike'],
  ['mode', 'must be rail, bus or ferry', 'Must be rail, bus or ferry'],
])('drops the path from "%s %s"', (path, cause, shown) => {
  expect(withoutPath(`${path} ${cause}`, path)).toBe(shown)
})

import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { i18n } from '@/i18n'
import { ledger } from '../../shared/ledgerMoney'
import { useChangeText } from './useChangeText'
import logs from './zh'

ledger.currency = 'CNY'

it.each([
  ['price 3: user anna, charged always -> on_success, fee 0.7700 from 0', '价格规则 3 · 用户 anna · 计费 总是收费 → 成功时收费 · 服务费 ¥0.77'],
  ['office PEK001 for free: until for good', 'Office PEK001 · 用户 free · 有效期至 长期'],
  ['task T1: settled, verdict done, fare 950.0000', '任务 T1 · 已核定 · 结果 已办成 · 票款 ¥950.00'],
  ['constructor {x}', 'constructor {x}'],
])('translates the codes of %j, and no names', (summary, expected) => {
  i18n.global.mergeLocaleMessage(i18n.global.locale.value, { a: { logs } })
  const view = mount({
    setup() {
      const changeText = useChangeText()
      return () => changeText(summary)
    },
  })
  expect(view.text()).toBe(expected)
})

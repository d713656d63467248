import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import UiDialog from './UiDialog.vue'

it('closes on a click outside, but not on the rest of the double click that opened it', () => {
  const view = mount(UiDialog, { props: { heading: 'Pay out' } })
  const click = (detail: number) => view.find('dialog').element.dispatchEvent(new MouseEvent('click', { detail }))
  click(2)
  expect(view.emitted('close')).toBeUndefined()
  click(1)
  expect(view.emitted('close')).toHaveLength(1)
})

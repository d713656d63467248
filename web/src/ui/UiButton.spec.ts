import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { h } from 'vue'
import UiButton from './UiButton.vue'

function formWith(type: 'submit' | 'button') {
  const fields = () => [h('input'), h('textarea'), h('input', { readonly: true })]
  const view = mount(({ pending, shown }: { pending: boolean; shown: boolean }) => h('form', [...fields(), shown && h(UiButton, { type, pending })]), { props: { pending: false, shown: true } })
  return { view, locked: () => view.findAll<HTMLInputElement>('input, textarea').map(({ element }) => element.readOnly) }
}

it.each([{ pending: false }, { shown: false }])('locks the text of a form that is being submitted, until %o', async (end) => {
  const { view, locked } = formWith('submit')
  await view.setProps({ pending: true })
  expect(locked()).toEqual([true, true, true])
  await view.setProps(end)
  expect(locked()).toEqual([false, false, true])
})

it('leaves the form editable during another action', async () => {
  const { view, locked } = formWith('button')
  await view.setProps({ pending: true })
  expect(locked()).toEqual([false, false, true])
})

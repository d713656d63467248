import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import PromoCodeField from './PromoCodeField.vue'

async function typed(code: string) {
  const field = mount(PromoCodeField, { props: { modelValue: '' }, attachTo: document.body })
  await field.get('button').trigger('click')
  const input = field.get('input')
  input.element.value = code
  await input.trigger('input')
  return { field, input }
}

const press = (event: string) => document.body.dispatchEvent(new MouseEvent(event, { bubbles: true }))

it('applies a code when the field is left by the keyboard', async () => {
  const { field, input } = await typed('TEN')
  await input.trigger('change')
  expect(field.emitted('update:modelValue')).toEqual([['TEN']])
})

it('keeps the page still until the button that was pressed is released', async () => {
  const { field, input } = await typed('TEN')
  press('mousedown')
  await input.trigger('change')
  expect(field.emitted('update:modelValue')).toBeUndefined()
  press('mouseup')
  expect(field.emitted('update:modelValue')).toEqual([['TEN']])
})

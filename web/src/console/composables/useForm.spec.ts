import { mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { defineComponent } from 'vue'
import { ApiError } from '@/api/problem'
import { useForm } from './useForm'

function formWith(submit: () => Promise<unknown>) {
  let form!: ReturnType<typeof useForm<{ name: string }>>
  mount(defineComponent(() => {
    form = useForm({ name: '' }, { validate: ({ name }) => ({ name: !name && 'Required' }), submit })
    return () => null
  }))
  return form
}

const refuse = (field: string) => () => Promise.reject(new ApiError({ code: 'invalid_field', status: 422, text: { zh: '已存在', en: 'Taken' }, field }))

it('shows its own errors from the first attempt, and sends nothing then', async () => {
  const submit = vi.fn()
  const form = formWith(submit)
  expect(form.errors).toEqual({})
  expect(await form.submit()).toBe(false)
  expect(form.errors).toEqual({ name: 'Required' })
  expect(submit).not.toHaveBeenCalled()
})

it('shows a refusal at its field until the value changes', async () => {
  const form = formWith(refuse('name'))
  form.values.name = 'G1'
  await form.submit()
  expect([form.errors, form.problem]).toEqual([{ name: 'Taken' }, undefined])
  form.values.name = 'G2'
  expect(form.errors).toEqual({})
})

it('leaves a refusal of another field to the form', async () => {
  const form = formWith(refuse('zone'))
  form.values.name = 'G1'
  await form.submit()
  expect([form.errors, form.problem?.field]).toEqual([{}, 'zone'])
})

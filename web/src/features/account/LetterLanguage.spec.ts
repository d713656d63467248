import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import type { Me } from '@/api/types'
import LetterLanguage from './LetterLanguage.vue'

it('saves a language that is chosen while the one before is being saved', async () => {
  const responses: (() => void)[] = []
  const save = vi.spyOn(api, 'setLanguage').mockImplementation((language) => new Promise((resolve) => responses.push(() => resolve({ language } as Me))))
  const view = mount(LetterLanguage, { props: { me: { language: 'en' } as Me } })
  await view.find('select').setValue('zh')
  await view.find('select').setValue('en')
  for (const respond of responses) {
    respond()
    await flushPromises()
  }
  expect(save.mock.calls).toEqual([['zh'], ['en']])
  expect(view.emitted('changed')?.at(-1)).toEqual([{ language: 'en' }])
})

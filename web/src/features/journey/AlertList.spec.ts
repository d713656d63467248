import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import type { Alert } from '@/api/types'
import AlertList from './AlertList.vue'

const alert = (...header: Alert['header']): Alert => ({ id: 'a', severity: 'warning', header, description: [], url: [], periods: [], concerns: [] })

it('shows the language of the page, or what there is, as plain text', () => {
  const alerts = [alert({ language: 'zh', text: '大雪' }, { language: 'en-GB', text: 'Snow' }), alert({ language: 'fr', text: '<b>Grève</b>' })]
  expect(mount(AlertList, { props: { alerts } }).findAll('p').map((line) => line.text())).toEqual(['Snow', '<b>Grève</b>'])
})

it('keeps a long list from hiding the trains', async () => {
  const list = mount(AlertList, { props: { alerts: Array.from({ length: 5 }, () => alert({ language: '', text: 'Works' })) } })
  expect(list.findAll('p')).toHaveLength(3)
  await list.find('button').trigger('click')
  expect(list.findAll('p')).toHaveLength(5)
})

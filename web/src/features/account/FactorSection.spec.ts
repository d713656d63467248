import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { sampleMe } from '@/test-samples'
import FactorSection from './FactorSection.vue'

it('turns on with a code of the authenticator and shows the codes for paper', async () => {
  vi.spyOn(api, 'factorSecret').mockResolvedValue({ secret: 'JBSWY3DPEHPK3PXP', uri: 'otpauth://totp/x', qr_svg: '<svg/>' })
  vi.spyOn(api, 'enrolFactor').mockResolvedValue(['ABCDE-FGHIJ', 'KLMNO-PQRST'])
  const section = mount(FactorSection, { props: { me: sampleMe() } })
  await section.get('button').trigger('click')
  await flushPromises()
  expect(section.get('[data-test=secret]').text()).toBe('JBSWY3DPEHPK3PXP')
  const [code, password] = section.findAll('input')
  await code!.setValue('123456')
  await password!.setValue('correct horse')
  await section.get('form').trigger('submit')
  await flushPromises()
  expect(api.enrolFactor).toHaveBeenCalledWith({ secret: 'JBSWY3DPEHPK3PXP', code: '123456', password: 'correct horse' })
  expect(section.findAll('li').map((each) => each.text())).toEqual(['ABCDE-FGHIJ', 'KLMNO-PQRST'])
  expect(section.emitted('changed')).toHaveLength(1)
})

it('turns off with a code and the password', async () => {
  vi.spyOn(api, 'removeFactor').mockResolvedValue(undefined)
  const section = mount(FactorSection, { props: { me: sampleMe({ second_factor: true }) } })
  await section.get('button').trigger('click')
  const [code, password] = section.findAll('input')
  await code!.setValue('ABCDE-FGHIJ')
  await password!.setValue('correct horse')
  await section.get('form').trigger('submit')
  await flushPromises()
  expect(api.removeFactor).toHaveBeenCalledWith('correct horse', 'ABCDE-FGHIJ')
})

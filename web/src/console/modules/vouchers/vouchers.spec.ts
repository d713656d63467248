import { expect, it, vi } from 'vitest'
import { ApiError, networkProblem } from '@/api/problem'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { yuan } from '@/test-samples'
import { voucherApi } from './api'
import CheckVoucher from './CheckVoucher.vue'
import IssueVoucher from './IssueVoucher.vue'

const voucher = { code: '7K3M-Q9TD', balance: yuan(25) }

it('issues one voucher however often the network fails, and shows its code once', async () => {
  await signInWith('issueVoucher')
  const issue = vi.spyOn(voucherApi, 'issue').mockRejectedValueOnce(new ApiError(networkProblem)).mockResolvedValue(voucher)
  const { view, submit, press } = await mountPage(IssueVoucher)
  expect(view.text()).toContain('switched off')
  await submit({ Amount: '25' })
  expect(view.text()).toContain('Enter a reason')
  await submit({ Reason: 'Delay' })
  await submit()
  expect(issue.mock.calls).toEqual([[{ amount: 2500, reason: 'Delay' }, expect.any(String)], issue.mock.calls[0]])
  expect(view.text()).toContain(voucher.code)
  await press('Issue another')
  expect(view.text()).not.toContain(voucher.code)
})

it('voids a voucher after a confirmation', async () => {
  await signInWith('voidVoucher')
  vi.spyOn(voucherApi, 'check').mockResolvedValue(voucher)
  const voided = vi.spyOn(voucherApi, 'void').mockResolvedValue(voucher)
  const { view, submit, press } = await mountPage(CheckVoucher)
  await submit({ 'Voucher code': '7k3m q9td' })
  await press('Void voucher')
  expect(voided).not.toHaveBeenCalled()
  await view.get('dialog form').trigger('submit')
  await vi.waitFor(() => expect(view.text()).toContain('Balance: ¥0'))
  expect(voided).toHaveBeenCalledWith(voucher.code)
})

it('offers voiding only with the permission', async () => {
  await signInWith()
  vi.spyOn(voucherApi, 'check').mockResolvedValue(voucher)
  const { view, submit, button } = await mountPage(CheckVoucher)
  await submit({ 'Voucher code': voucher.code })
  expect(view.text()).toContain('Balance: ¥25')
  expect(button('Void voucher')).toBeUndefined()
})

import { post } from '@/api/client'
import type { Schemas } from '@/api/types'

export const voucherApi = {
  issue: (body: Schemas['NewVoucher'], key: string) => post('/admin/vouchers', { body, key }),
  check: (code: string) => post('/voucher-checks', { body: { code } }),
  void: (code: string) => post('/admin/voucher-voids', { body: { code } }),
}

import { api } from '@/api/endpoints'
import type { PaymentMethod } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { openPayment } from './openPayment'

// A phone cannot scan its own screen: there the buyer goes to the provider's page or application.
export const device = () => (matchMedia('(pointer: coarse) and (max-width: 48rem)').matches ? 'phone' : 'computer')

export const isWeChatOnPhone = () => /MicroMessenger/i.test(navigator.userAgent) && device() === 'phone'

// WeChat's built-in browser refuses WeChat Pay's H5 cashier and blocks Alipay's. QR codes on a computer still work.
export const needsOtherBrowser = (method: PaymentMethod) => (method === 'wechat_pay' || method === 'alipay') && isWeChatOnPhone()

// Opens a payment with a provider. Where that has a page of its own, the buyer leaves for it and comes back later.
export function useProviderPayment(orderId: () => string, goTo = (url: string) => location.assign(url)) {
  const key = useIdempotencyKey()
  return useAsyncAction(async (method: PaymentMethod) => {
    const begun = await api.beginPayment(orderId(), method, device(), key.keyFor([orderId(), method]))
    key.done()
    openPayment.remember(orderId(), begun.payment_id)
    if (begun.way?.kind === 'page') goTo(begun.way.text)
    return begun
  })
}

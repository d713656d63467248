import { newKey } from '@/api/key'
import { i18n } from '@/i18n'
import { money } from '@/i18n/format'
import { confirmAction } from '../../composables/confirm'
import { driverApi, type VoidableSale } from './api'

// True once the driver has confirmed and the sale is void.
export function confirmVoid(departureId: string, { order_id, reference, total }: VoidableSale): Promise<boolean> {
  const { t } = i18n.global
  const key = newKey()
  return confirmAction({
    heading: t('c.driver.sale.voidHeading', { reference }),
    text: t('c.driver.sale.voidText', { amount: money(total) }),
    action: t('c.driver.sale.void'),
    danger: true,
    run: () => driverApi.voidSale(departureId, order_id, key),
  })
}

import { useSettingsStore } from '@/stores/settings'

// The message that names the page of passes, gift cards and vouchers. Undefined if the operator has none of them.
export function cardsTitle(): string | undefined {
  const { product_kinds: kinds = [], passes, vouchers } = useSettingsStore().settings ?? {}
  if (passes) return kinds.includes('gift_card') ? 'app.cards.both' : 'app.cards.passes'
  if (kinds.includes('gift_card')) return 'app.cards.giftCards'
  return vouchers ? 'app.cards.vouchers' : undefined
}

import { defineStore } from 'pinia'
import { tabRef } from '@/stores/tabState'
import type { PrivateParty } from './party'

// The pass and the promo code of the tab's last search. The rest of its party is in the address.
export const usePrivatePartyStore = defineStore('privateParty', () => {
  const party = tabRef<PrivateParty>('search.privateParty', () => ({}))
  const remember = ({ pass, promoCode }: PrivateParty): void => void (party.value = { pass, promoCode })
  return { party, remember }
})

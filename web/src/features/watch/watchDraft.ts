import { defineStore } from 'pinia'
import type { ClassOffer, Leg, NewPassenger } from '@/api/types'
import { asPlace } from '@/features/station/wholeCity'
import { dayOf } from '@/i18n/format'
import { blankPassenger, type SearchedParty } from '@/stores/draft'
import { clearTabState, tabRef } from '@/stores/tabState'
import { noMoreWishes, type WishedWay } from './watchWish'

// The form of a new watch job. It is in the tab's storage, so it also outlasts signing in.
export const useWatchDraftStore = defineStore('watchDraft', () => {
  const isOpen = tabRef('watch.open', () => false)
  const form = tabRef('watch.form', () => ({
    ways: [{}] as WishedWay[],
    firstDay: '',
    lastDay: '',
    classes: [] as string[],
    leavesFrom: '00:00',
    leavesUntil: '23:59',
    services: '',
    onlyTell: false,
    relay: false,
    longer: false,
    changes: false,
    waitlist: false,
    group: '',
    more: noMoreWishes(),
    passengers: [blankPassenger()],
  }))
  const promoCode = tabRef('watch.promoCode', () => '')
  const passIds = tabRef<string[]>('watch.passIds', () => [])

  const close = (): void => clearTabState('watch.')

  // A job tries its classes in order, so the cheapest comes first.
  function openFor(leg: Leg, offers: readonly ClassOffer[], passengers: NewPassenger[], party: Pick<SearchedParty, 'passId' | 'promoCode'> = {}): void {
    close()
    promoCode.value = party.promoCode ?? ''
    passIds.value = party.passId ? [party.passId] : []
    form.value = {
      ...form.value,
      ways: [{ from: asPlace({ ...leg.from, kind: 'station' }), to: asPlace({ ...leg.to, kind: 'station' }) }],
      firstDay: dayOf(leg.departs_at),
      lastDay: dayOf(leg.departs_at),
      classes: [...offers].sort((a, b) => (a.price?.amount ?? 0) - (b.price?.amount ?? 0)).map((offer) => offer.class),
      services: leg.service,
      passengers,
    }
    isOpen.value = true
  }

  return { isOpen, form, promoCode, passIds, openFor, close }
})

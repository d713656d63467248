import { createRouter, createWebHistory, type RouteRecordRaw } from 'vue-router'
import { keepPreviewToken } from '@/api/preview'
import { shopPageRoutes } from '@/features/shop/routes'
import { guestDestination } from '@/features/guest/guestGuard'
import { useSessionStore } from '@/stores/session'
import SearchView from '@/views/SearchView.vue'
import { consoleAddress } from './consoleAddress'
import { restoreScroll } from './restoreScroll'

// Before the router reads the address.
keepPreviewToken()

const NotFoundView = () => import('@/views/NotFoundView.vue')

function leaveFor(address: string) {
  location.replace(address)
  return false
}

export const routes: RouteRecordRaw[] = [
  { path: '/', name: 'search', component: SearchView },
  { path: '/journeys', name: 'journeys', component: () => import('@/views/JourneysView.vue'), meta: { title: 'search.submit' } },
  { path: '/book', name: 'book', component: () => import('@/views/BookingView.vue'), meta: { title: 'booking.heading' } },
  { path: '/passes', name: 'cards', component: () => import('@/views/CardsView.vue'), meta: { title: 'app.cards.both' } },
  { path: '/passes/:code', name: 'buy-card', component: () => import('@/views/BuyCardView.vue'), props: true, meta: { title: 'app.cards.both' } },
  { path: '/sign-in', name: 'sign-in', component: () => import('@/views/SignInView.vue'), meta: { title: 'account.signIn' } },
  { path: '/booking', name: 'guest-link', component: () => import('@/features/guest/GuestLinkView.vue'), meta: { title: 'guest.find' } },
  { path: '/find-booking', name: 'find-booking', component: () => import('@/features/guest/FindBookingView.vue'), meta: { title: 'guest.find' } },
  { path: '/recover', name: 'recover', component: () => import('@/views/RecoverView.vue'), meta: { title: 'recovery.heading' } },
  {
    path: '/confirm-email',
    name: 'confirm-email',
    component: () => import('@/views/ConfirmEmailView.vue'),
    meta: { title: 'profile.confirmEmail' },
  },
  {
    path: '/confirm-sign-in',
    name: 'confirm-sign-in',
    component: () => import('@/views/ConfirmSignInView.vue'),
    meta: { account: true, title: 'device.heading' },
  },
  {
    path: '/account',
    name: 'account',
    component: () => import('@/views/AccountView.vue'),
    meta: { account: true, title: 'profile.heading' },
  },
  {
    path: '/sign-in/provider',
    name: 'provider-return',
    component: () => import('@/views/ProviderReturnView.vue'),
    meta: { title: 'account.signIn' },
  },
  {
    path: '/orders',
    name: 'orders',
    component: () => import('@/views/OrdersView.vue'),
    meta: { account: true, offline: true, title: 'order.list' },
  },
  {
    path: '/watch',
    name: 'watch',
    component: () => import('@/views/WatchJobsView.vue'),
    meta: { account: true, title: 'watch.heading' },
  },
  {
    path: '/statement',
    name: 'statement',
    component: () => import('@/views/StatementView.vue'),
    meta: { account: true, title: 'statement.heading' },
  },
  {
    path: '/orders/:id',
    name: 'order',
    component: () => import('@/views/OrderView.vue'),
    props: true,
    meta: { account: true, offline: true, title: 'order.heading' },
  },
  {
    path: '/orders/:id/change',
    name: 'change',
    component: () => import('@/views/ChangeView.vue'),
    props: true,
    meta: { account: true, title: 'change.heading' },
  },
  {
    path: '/privacy',
    name: 'privacy',
    component: () => import('@/views/PrivacyView.vue'),
    meta: { account: true, title: 'privacy.heading' },
  },
  {
    path: '/sales/:id',
    name: 'sale',
    component: () => import('@/views/SaleView.vue'),
    props: true,
    meta: { account: true, title: 'sale.heading' },
  },
  ...shopPageRoutes,
  // The consoles are applications of their own. Single sign-on returns to them through the shop.
  { path: '/console/:path(.*)*', alias: '/agency/:path(.*)*', component: NotFoundView, beforeEnter: ({ fullPath }) => leaveFor(fullPath) },
  { path: '/staff/:path(.*)*', component: NotFoundView, beforeEnter: (to) => leaveFor(consoleAddress(to)) },
  { path: '/:path(.*)*', name: 'not-found', component: NotFoundView, meta: { title: 'notFound.heading' } },
]

export const router = createRouter({
  history: createWebHistory(),
  routes,
  scrollBehavior: restoreScroll,
})

router.beforeEach((to) => {
  const asGuest = guestDestination(to)
  if (asGuest) return asGuest
  if (to.meta['account'] && !useSessionStore().signedIn) {
    return { name: 'sign-in', query: { next: to.fullPath } }
  }
})

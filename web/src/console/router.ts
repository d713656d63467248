import { createRouter, createWebHistory, type RouteRecordRaw, type Router } from 'vue-router'
import { useSessionStore } from '@/stores/session'
import type { ConsoleApplication } from './application'
import NotFoundPage from './shell/NotFoundPage.vue'

// A module's route of the same name takes the place of one of these.
const defaultRoutes: RouteRecordRaw[] = [
  { path: '/sign-in', name: 'sign-in', component: () => import('./shell/SignInPage.vue'), meta: { title: 'account.signIn', standalone: true } },
  // The sign-in form links to it; the page itself is the shop's.
  { path: '/recover', name: 'recover', component: NotFoundPage, meta: { standalone: true }, beforeEnter: () => (location.assign('/recover'), false) },
  { path: '/:path(.*)*', component: NotFoundPage, meta: { title: 'notFound.heading' } },
]

export function createConsoleRouter({ base, modules }: ConsoleApplication): Router {
  const router = createRouter({
    history: createWebHistory(`${base}/`),
    routes: [...defaultRoutes, ...modules.flatMap(({ routes }) => routes)],
    // Filters and paging change only the query, and must not move the page.
    scrollBehavior: (to, from, saved) => saved ?? (to.path === from.path ? false : { top: 0 }),
  })
  router.beforeEach((to) => {
    if (!to.meta.standalone && !useSessionStore().signedIn) return { name: 'sign-in', query: { next: to.fullPath } }
  })
  return router
}

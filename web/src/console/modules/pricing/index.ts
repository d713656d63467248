import { Armchair, ChartPie, Columns3, Scale, Tags, Tickets } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

const needs = 'getDraftCollection'

export default {
  routes: [
    { path: '/catalog/seat-maps', component: () => import('./seats/SeatMapsPage.vue'), meta: { title: 'c.pricing.seats.title', needs } },
    { path: '/catalog/seat-maps/editor', component: () => import('./seats/CoachEditorPage.vue'), meta: { title: 'c.pricing.seats.type', needs } },
    { path: '/catalog/formations', component: () => import('./seats/FormationsPage.vue'), meta: { title: 'c.pricing.formations.title', needs } },
    { path: '/catalog/fares', component: () => import('./fares/FaresPage.vue'), meta: { title: 'c.pricing.fares.title', needs } },
    { path: '/catalog/fares/tester', component: () => import('./fares/PriceTesterPage.vue'), meta: { title: 'c.pricing.tester.title', needs: 'testPrice' } },
    { path: '/catalog/products', component: () => import('./products/ProductsPage.vue'), meta: { title: 'c.pricing.products.title', needs } },
    { path: '/catalog/rules', component: () => import('./rules/RulesPage.vue'), meta: { title: 'c.pricing.rules.title', needs } },
    { path: '/catalog/rules/editor', component: () => import('./rules/RuleEditorPage.vue'), meta: { title: 'c.pricing.rules.title', needs } },
    { path: '/catalog/quotas', component: () => import('./quotas/QuotasPage.vue'), meta: { title: 'c.pricing.quotas.title', needs } },
  ],
  nav: [
    { group: 'pricing', path: '/catalog/seat-maps', icon: Armchair, order: 10, more: 'vehicles' },
    { group: 'pricing', path: '/catalog/formations', icon: Columns3, order: 20, more: 'vehicles' },
    { group: 'pricing', path: '/catalog/fares', icon: Tags, order: 30 },
    { group: 'pricing', path: '/catalog/products', icon: Tickets, order: 35, more: 'products' },
    { group: 'pricing', path: '/catalog/rules', icon: Scale, order: 40 },
    { group: 'pricing', path: '/catalog/quotas', icon: ChartPie, order: 50, more: 'quotas' },
  ],
} satisfies ConsoleModule

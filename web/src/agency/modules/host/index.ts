import { SquareTerminal } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'
import { useSettingsStore } from '@/stores/settings'
import { hasRail } from '../../shared/rail'

async function onlyWithRail(): Promise<true | string> {
  const store = useSettingsStore()
  if (!store.settings) await store.load()
  return !store.settings || hasRail() || '/new-task'
}

export default {
  routes: [{ path: '/host', component: () => import('./HostPage.vue'), meta: { title: 'a.host.title' }, beforeEnter: onlyWithRail }],
  nav: [{ group: 'tasks', path: '/host', icon: SquareTerminal, order: 40, when: hasRail }],
} satisfies ConsoleModule

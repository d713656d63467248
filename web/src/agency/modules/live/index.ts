import type { ConsoleModule } from '@/console/module'

export default { routes: [], header: () => import('./LiveStatus.vue') } satisfies ConsoleModule

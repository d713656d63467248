import { ListTodo } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [
    { path: '/tasks', component: () => import('./TaskListPage.vue'), meta: { title: 'a.tasks.title' } },
    { path: '/tasks/:id', component: () => import('./TaskPage.vue'), props: true, meta: { title: 'a.tasks.detailTitle' } },
  ],
  nav: [{ group: 'tasks', path: '/tasks', icon: ListTodo, order: 20 }],
  header: () => import('./TaskSearch.vue'),
} satisfies ConsoleModule

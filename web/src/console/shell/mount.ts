import { createApp } from 'vue'
import { createPinia } from 'pinia'
import { i18n, locale, setLocale } from '@/i18n'
import '../console.css'
import { applicationKey, type ConsoleApplication } from '../application'
import { createConsoleRouter } from '../router'
import ConsoleApp from './ConsoleApp.vue'

export function mountConsole(application: ConsoleApplication): void {
  setLocale(locale.value)
  const router = createConsoleRouter(application)
  const app = createApp(ConsoleApp).provide(applicationKey, application).use(createPinia()).use(i18n).use(router)
  void router.isReady().finally(() => app.mount('#app'))
}

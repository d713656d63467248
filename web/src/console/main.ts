import { createApp } from 'vue'
import { createPinia } from 'pinia'
import { i18n, locale, setLocale } from '@/i18n'
import './console.css'
import { addConsoleMessages } from './i18n'
import { router } from './router'
import ConsoleApp from './shell/ConsoleApp.vue'

addConsoleMessages()
setLocale(locale.value)
const app = createApp(ConsoleApp).use(createPinia()).use(i18n).use(router)
void router.isReady().finally(() => app.mount('#app'))

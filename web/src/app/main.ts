import { createApp } from 'vue'
import { createPinia } from 'pinia'
import '@/styles/main.css'
import { followRelease } from '@/features/offline/followRelease'
import { i18n, locale, setLocale } from '@/i18n'
import App from './App.vue'
import { focusPageHeadings } from './pageFocus'
import { router } from './router'
import { useTheme } from './theme'

setLocale(locale.value)
useTheme()
focusPageHeadings(router)
followRelease(router)
createApp(App).use(createPinia()).use(i18n).use(router).mount('#app')

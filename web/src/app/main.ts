import { createApp } from 'vue'
import { createPinia } from 'pinia'
import { START_LOCATION } from 'vue-router'
import { startShopLanguage } from '@/i18n/shopLanguage'
import '@/styles/main.css'
import { followRelease } from '@/features/offline/followRelease'
import { i18n } from '@/i18n'
import App from './App.vue'
import { focusPageHeadings } from './pageFocus'
import { router } from './router'
import { useTheme } from './theme'

// Not a timer: browsers slow those down in background tabs.
function nextTask(): Promise<void> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel()
    port1.onmessage = () => resolve()
    port2.postMessage(undefined)
  })
}

// The set-up, the frame and the first page each get a task, since one long task freezes a slow phone.
async function start(): Promise<void> {
  const app = createApp(App).use(createPinia()).use(i18n)
  const texts = startShopLanguage()
  useTheme()
  await nextTask()
  focusPageHeadings(router)
  followRelease(router)
  const mounted = texts.then(nextTask).then(() => app.mount('#app'), () => document.querySelector('#load-failure')?.removeAttribute('hidden'))
  router.beforeResolve((_to, from) => (from === START_LOCATION ? mounted.then(nextTask) : undefined))
  app.use(router)
}

void start()

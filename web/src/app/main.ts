import { createApp } from 'vue'
import { createPinia } from 'pinia'
import { START_LOCATION } from 'vue-router'
import { startShopLanguage } from '@/i18n/shopLanguage'
import '@/styles/main.css'
import { nameDevice } from '@/api/client'
import { nextTask, stageFirstPage } from '@/composables/useStages'
import { followRelease } from '@/features/offline/followRelease'
import { i18n } from '@/i18n'
import localeWorker from '@/i18n/localeWorker.js?url'
import { useDraftStore } from '@/stores/draft'
import App from './App.vue'
import { focusPageHeadings } from './pageFocus'
import { router } from './router'
import { useTheme } from './theme'

// The modules, the set-up, the frame and the first page each get a task, since one long task freezes a slow phone.
async function start(): Promise<void> {
  new Worker(localeWorker)
  const app = createApp(App).use(createPinia()).use(i18n)
  const texts = startShopLanguage()
  useTheme()
  await nextTask()
  void nameDevice()
  // It must see its order being paid, whichever page the tab was loaded on.
  useDraftStore()
  stageFirstPage(router)
  focusPageHeadings(router)
  followRelease(router)
  const mounted = texts.then(nextTask).then(() => app.mount('#app'), () => document.querySelector('#load-failure')?.removeAttribute('hidden'))
  router.beforeResolve((_to, from) => (from === START_LOCATION ? mounted.then(nextTask) : undefined))
  app.use(router)
}

// Called from here, its first request would take a stack trace, for which Chrome parses the whole bundle again.
void nextTask().then(start)

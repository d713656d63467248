import { addConsoleMessages } from './i18n'
import { modules } from './modules'
import { mountConsole } from './shell/mount'

addConsoleMessages()
mountConsole({
  base: '/console',
  name: 'c.ui.name',
  modules,
  navGroups: ['overview', 'sales', 'operations', 'timetable', 'pricing', 'finance', 'system'],
  links: () => [
    { href: '/', text: 'c.ui.shop' },
    { href: '/agency', text: 'c.ui.agencyConsole' },
    { href: '/account', text: 'c.ui.myAccount' },
    { href: '/api', text: 'c.ui.apiReference' },
  ],
})

// Every page of the sidebar before there is any timetable or sale.
import { visible } from '../browser.mjs'
import { createAdministrator, openSetupLink } from './setup.steps.mjs'
import { followSidebar, sidebarPaths } from './sidebar.steps.mjs'

export const server = { empty: true }
export const variants = ['en-desktop']

// These are forms, or list what a new installation already has.
const neverEmpty = ['counter', 'customers', 'vouchers', 'gate', 'catalog/seat-maps', 'catalog/formations', 'catalog/products', 'catalog/rules', 'month-end', 'moving-in', 'go-live', 'wording', 'settings', 'shop/appearance', 'shop/pages', 'shop/search-box', 'staff', 'jobs', 'audit-log']

export default async function ({ open, step, server }) {
  const owner = await open()
  let paths = []

  await step('creates the administrator', async () => {
    await openSetupLink(owner, server)
    await createAdministrator(owner)
    await owner.goto('/jobs')
    await owner.loaded()
    paths = await sidebarPaths(owner)
  })

  for (const path of paths) {
    const name = path.slice('/console/'.length)
    await step(`${path} says that it is empty, or has content`, async () => {
      await followSidebar(owner, path)
      await owner.inspect(name.replaceAll('/', '-') || 'dashboard')
      if (!neverEmpty.includes(name)) await visible(owner.page.locator('main [data-state=empty]'))
    })
  }
}

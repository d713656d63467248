// Every page of the sidebar as each role. Nothing of the other administrator's part may appear on a
// page, or in any response behind it.
import assert from 'node:assert/strict'
import { followSidebar, sidebarPaths } from '../console/sidebar.steps.mjs'

export const server = { rail: true }

const forEverybody = ['', 'new-task', 'tasks', 'disruptions', 'schedules', 'host', 'terminals', 'offices', 'billing', 'reports', 'api-keys', 'callbacks', 'signature', 'logs', 'notifications', 'profile', 'help']
const forAdministrators = [...forEverybody, 'guide', 'allocation', 'users', 'branches', 'prices', 'settings']
const southern = /south|CAN001|SZ9Q8W/i
const roles = [
  { username: 'staff', pages: [...forAdministrators, 'roles'] },
  { username: 'north-admin', pages: forAdministrators, foreign: southern },
  { username: 'north-user', pages: forEverybody, foreign: southern },
]

export default async function ({ open, step, server: { north, south } }) {
  await step('both parts have tasks and keys', async () => {
    for (const [part, pnr] of [[north, 'NB7K2M'], [south, 'SZ9Q8W']]) {
      await part.runTask({ type: 'extract_pnr', params: { pnr }, result: { pnr } })
      await part.runTask({ status: 'FAILED', error_message: 'no such flight' })
      await part.api('POST', '/agency/keys', { name: `${part.user} key`, tier: 'raw' })
    }
  })

  for (const { username, pages, foreign } of roles) {
    const person = await open({ username, options: { colorScheme: username === 'north-admin' ? 'dark' : 'light' } })
    const responses = []
    person.page.on('response', (response) => {
      if (/\/api\/v1\/(?!.*events)/.test(response.url())) responses.push(response.text().then((text) => ({ url: response.url(), status: response.status(), text }), () => undefined))
    })
    const paths = pages.map((page) => `/agency/${page}`)
    await step(`${username} has the pages of the role`, async () => {
      await person.goto('/profile')
      await person.loaded()
      assert.deepEqual((await sidebarPaths(person)).sort(), [...paths].sort())
    })
    for (const path of paths) {
      await step(`${username} opens ${path}`, async () => {
        await followSidebar(person, path)
        await person.page.waitForURL(({ pathname }) => pathname === path)
        await person.inspect(path.slice('/agency/'.length) || 'dashboard')
        assert.equal(await person.page.locator('main [data-state=error]').count(), 0, 'the page shows an error')
        const seen = (await Promise.all(responses.splice(0))).filter(Boolean)
        assert.deepEqual(seen.filter(({ status }) => status === 403 || status >= 500).map(({ url }) => url), [])
        if (!foreign) return
        assert.doesNotMatch(await person.page.locator('body').innerText(), foreign)
        for (const { url, text } of seen) assert.doesNotMatch(text, foreign, url)
      })
    }
    await person.context.close()
  }
}

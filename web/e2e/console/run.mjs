// Runs console stories in Chromium, each against a server of its own.
// Usage: node web/e2e/console/run.mjs [STORY...] [--variant zh-desktop|zh-phone|en-desktop|en-phone]
// A story is NAME.story.mjs: a default function, and optionally `server` (see startServer) and `variants`.
import { readdirSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'

process.env.SCREENSHOT_DIR ??= fileURLToPath(new URL('../../../build/screenshots', import.meta.url))
const { launch } = await import('../browser.mjs')
const { Checks } = await import('../checks.mjs')
const { openPerson } = await import('./harness.mjs')
const { translator } = await import('./messages.mjs')
const { startServer } = await import('./server.mjs')

const { values, positionals } = parseArgs({ allowPositionals: true, options: { variant: { type: 'string', multiple: true } } })
const all = readdirSync(new URL('.', import.meta.url)).flatMap((file) => file.match(/^(.*)\.story\.mjs$/)?.[1] ?? [])

const checks = new Checks()
for (const storyName of positionals.length ? positionals : all) {
  const story = await import(`./${storyName}.story.mjs`)
  const browser = await launch(story.browserFlags)
  try {
    for (const variant of values.variant ?? story.variants ?? ['zh-desktop', 'en-phone']) await play(browser, story, `${storyName}-${variant}`, variant)
  } finally {
    await browser.close()
  }
}
process.exit(checks.report())

async function play(browser, story, name, variant) {
  const [language, device] = variant.split('-')
  const t = await translator(language)
  const server = await startServer(story.server)
  const people = []
  checks.begin(name, () => Promise.all(people.map(({ picture }) => picture('failed'))))
  try {
    await story.default({
      server, language, device, t,
      step: (text, action) => checks.step(text, action),
      async open(who) {
        const setting = { browser, url: server.url, name: people.length ? `${name}-person${people.length + 1}` : name, language, device, t }
        people.push(await openPerson(setting, who))
        return people.at(-1)
      },
    })
  } finally {
    await Promise.all(people.map(({ context }) => context.close()))
    await server.stop()
  }
}

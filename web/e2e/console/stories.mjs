// Runs the stories of a console in Chromium, each against a server of its own.
// A story is NAME.story.mjs: a default function, and optionally `server` (for startServer), `browser` (for launch), its own `startServer` and `variants`.
// A story plays the first of its variants, and the rest with --other-variants.
// CMake finds the stories without other variants by their text, so `variants` must be a literal list on one line.
import { readdirSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { launch, lowCpuFlags } from '../browser.mjs'
import { Checks } from '../checks.mjs'
import { apiClient, openPerson, signInToApi } from './harness.mjs'
import { translator } from './messages.mjs'

function variantsToPlay({ variants = ['zh-desktop', 'en-phone'] }, options) {
  if (options.variant) return options.variant
  return options['other-variants'] ? variants.slice(1) : variants.slice(0, 1)
}

// `application` is the console's path and the folder of its stories. Returns the exit code.
export async function runStories(application, startServer) {
  const folder = new URL(`../${application}/`, import.meta.url)
  const { values, positionals } = parseArgs({ allowPositionals: true, options: { variant: { type: 'string', multiple: true }, 'other-variants': { type: 'boolean' } } })
  const all = readdirSync(folder).flatMap((file) => file.match(/^(.*)\.story\.mjs$/)?.[1] ?? [])
  const checks = new Checks()
  for (const storyName of positionals.length ? positionals : all) {
    const story = await import(new URL(`${storyName}.story.mjs`, folder))
    const variants = variantsToPlay(story, values)
    if (variants.length === 0) continue
    const skipsConsoleAxe = process.env.CONSOLE_AXE_STORIES?.split(',').includes(storyName) === false
    const browser = await launch({ ...story.browser, flags: [...lowCpuFlags, ...(story.browser?.flags ?? [])] })
    try {
      for (const variant of variants) {
        const server = await (story.startServer ?? startServer)(story.server)
        await play({ application, browser, checks, server, skipsConsoleAxe }, story, `${application}-${storyName}-${variant}`, variant).finally(server.stop)
      }
    } finally {
      await browser.close()
    }
  }
  return checks.report()
}

// The shop of a demo company outside China does not offer Chinese by itself.
async function offerChinese({ url }) {
  const { demo, languages } = await apiClient(url)('GET', '/settings')
  if (demo && !languages.includes('zh')) await (await signInToApi(url, 'staff')).api('PUT', '/admin/languages', { languages: ['zh', 'en'] })
}

async function play({ application, browser, checks, server, skipsConsoleAxe }, story, name, variant) {
  const [language, device] = variant.split('-')
  const t = await translator(language)
  const people = []
  checks.begin(name, () => Promise.allSettled(people.map(({ failurePicture }) => failurePicture())))
  try {
    if (language === 'zh' && application !== 'watch') await offerChinese(server)
    await story.default({
      server, language, device, t,
      step: (text, action) => checks.step(text, action),
      async open(who) {
        const setting = { application: who?.application ?? application, browser, url: server.url, name: people.length ? `${name}-person${people.length + 1}` : name, language, device, t, skipsConsoleAxe }
        if (who?.language) Object.assign(setting, { language: who.language, t: await translator(who.language) })
        people.push(await openPerson(setting, who))
        return people.at(-1)
      },
    })
  } finally {
    await Promise.all(people.map(({ context }) => context.close()))
  }
}

// Runs the stories of the console of `chepiao watch`.
// Usage: node web/e2e/watch/run.mjs [STORY...] [--other-variants | --variant zh-desktop|zh-phone|en-desktop|en-phone]
import { runStories } from '../console/stories.mjs'
import { startWatchClient } from './fixture.mjs'

process.exit(await runStories('watch', startWatchClient))
